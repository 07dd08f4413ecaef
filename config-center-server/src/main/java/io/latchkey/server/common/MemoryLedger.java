package io.latchkey.server.common;

import java.util.List;
import java.util.stream.Stream;

/**
 * The memory that clients make this server hold in addition to the replicated data, on the heap and off it. All ports
 * charge the same ledger. Thread-safe.
 */
public final class MemoryLedger {
    /** A connection that holds buffers and makes no progress for this long is closed if its account is under pressure. */
    public static final int STALL_MS = 2_000;

    private static final int WARNING_PERCENT = 70;
    private static final long MB = 1_000_000;

    /** The sum of {@link #clients}, {@link #httpClients} and {@link #watches}. */
    public final MemoryAccount connectionState;

    public final MemoryAccount clients;
    public final MemoryAccount httpClients;
    public final MemoryAccount watches;

    /** The sum of {@link #requests}, {@link #httpBodies} and {@link #responses}. */
    public final MemoryAccount buffers;

    public final MemoryAccount requests;
    public final MemoryAccount httpBodies;
    public final MemoryAccount responses;
    public final MemoryAccount sendBuffers;

    public final ExpansionQueue expansions;

    public MemoryLedger(MemoryBudget budget) {
        connectionState = new MemoryAccount(
                "connectionState", "connections and watches together", budget.connectionState(), null);
        clients = new MemoryAccount(
                "clients",
                "connections to the client port",
                (long) budget.clients() * MemoryBudget.CLIENT_BYTES,
                connectionState);
        httpClients = new MemoryAccount(
                "httpClients",
                "HTTP and gRPC connections and their requests",
                (long) budget.httpClients(false) * MemoryBudget.HTTP_CLIENT_BYTES,
                connectionState);
        watches = new MemoryAccount(
                "watches", "watches and subscriptions", budget.watches(), budget.watches() / 16, connectionState);
        buffers = new MemoryAccount("buffers", "requests and responses together", budget.buffers(), null);
        requests = new MemoryAccount("requests", "requests on the client port", budget.buffer(), buffers);
        httpBodies = new MemoryAccount("http", "HTTP and gRPC request bodies", budget.buffer(), buffers);
        responses =
                new MemoryAccount("responses", "responses and events that wait to be sent", budget.buffer(), buffers);
        sendBuffers = new MemoryAccount("sendBuffers", "socket output, off the heap", budget.sendBuffers(), null);
        expansions = new ExpansionQueue(budget, buffers);
    }

    /**
     * Returns whether the connections of a port are about to exhaust their memory, or that for their subscriptions. A
     * shortage of shared memory is attributed to the port that uses more, unless that is nearly empty.
     *
     * @param port {@link #clients} or {@link #httpClients}
     */
    public boolean isNearlyFull(MemoryAccount port) {
        return ClientShares.isNearlyFull(port.used(), port.limit())
                || (!watches.hasCapacity(watches.limit() / 32) && isLargerPort(port) && port.used() > port.limit() / 8);
    }

    /** Returns whether the port uses at least as much memory as the other. */
    public boolean isLargerPort(MemoryAccount port) {
        return 2 * port.used() >= clients.used() + httpClients.used();
    }

    /** Returns the bytes in use on the heap. */
    public long heapBytes() {
        return connectionState.used() + buffers.used();
    }

    /** Returns each account, followed by its parts. */
    public List<MemoryAccount> accounts() {
        return List.of(
                connectionState, clients, httpClients, watches, buffers, requests, httpBodies, responses, sendBuffers);
    }

    /** Warnings about long-lived state that is close to its limit. Buffers fill up briefly in normal operation. */
    public List<String> alerts() {
        return Stream.of(clients, httpClients, watches, connectionState)
                .filter(account -> account.used() >= account.limit() / 100 * WARNING_PERCENT)
                .map(
                        account -> account.purpose() + " use " + account.used() * 100 / account.limit()
                                + " percent of their memory limit of " + account.limit() / MB
                                + " MB; new ones are rejected at the limit. Look for a client that leaks them, or increase the heap (-Xmx in jvm.options)")
                .toList();
    }
}
