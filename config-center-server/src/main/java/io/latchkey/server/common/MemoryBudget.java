package io.latchkey.server.common;

import io.latchkey.zab.tree.DataTree;

/**
 * Divides the heap among the parts of a server. Every limit that depends on the heap size is defined here; {@link
 * MemoryLedger} tracks the usage. The limits of the data, the connection state, the buffers, the history and the
 * pending and unseen transactions add up to at most 96% of a heap of 128 MiB or more. The remainder is for the
 * server's code, for old data that a snapshot or backup still reads, and for the garbage collector.
 *
 * @param heapBytes the maximum heap size
 */
public record MemoryBudget(long heapBytes) {
    /** A connection to the client port with its session and a few small requests. Measured when idle: 3 KB. */
    public static final int CLIENT_BYTES = 4 << 10;

    /** An idle HTTP connection. */
    public static final int HTTP_CONNECTION_BYTES = 4 << 10;

    /** An HTTP request in progress, without its URI, headers and body. */
    public static final int HTTP_REQUEST_BYTES = 4 << 10;

    /** The additional cost of a connection that uses TLS. */
    public static final int TLS_BYTES = 6 << 10;

    /** An HTTP connection with one waiting request of typical length. */
    public static final int HTTP_CLIENT_BYTES = HTTP_CONNECTION_BYTES + HTTP_REQUEST_BYTES + (2 << 10);

    private static final long MIB = 1 << 20;

    public static MemoryBudget ofProcess() {
        return new MemoryBudget(Runtime.getRuntime().maxMemory());
    }

    /** Znodes and sessions, including configuration history, as counted by {@link DataTree#memoryBytes()}. */
    public long data() {
        return heapBytes / 2 - Math.min(heapBytes / 10, 50 * MIB);
    }

    /**
     * The largest request on the client port, for a server or cluster with this {@linkplain #data data limit}. A request
     * exists in about six copies while it is replicated.
     */
    public static long requestBytesMax(long dataBytesMax) {
        return Math.max(MIB, dataBytesMax / 12);
    }

    /** Recent transactions, retained for followers that reconnect. */
    public long history() {
        return heapBytes / 16;
    }

    /** Writes that wait for their commit. Each exists in several copies: for the journal, the peers and the tree. */
    public long pending() {
        return Math.max(MIB, heapBytes / 64);
    }

    /** Transactions between two snapshots. After a restart of the whole cluster, a server can lack all of them. */
    public long snapshot() {
        return heapBytes / 8;
    }

    /** Messages that a peer has not read yet. It must exceed the sum of {@link #snapshot} and {@link #history}. */
    public long unsent() {
        return 32 * MIB + heapBytes / 4;
    }

    /** Committed transactions that an event loop has not processed yet. */
    public long unseen() {
        return Math.max(8 * MIB, heapBytes / 16);
    }

    /** The limit for the sum of all request and response buffers on the heap, which cannot all be full together. */
    public long buffers() {
        return heapBytes / 10;
    }

    /** One part of {@link #buffers}: requests on the client port, HTTP request bodies, or unsent responses. */
    public long buffer() {
        return heapBytes / 16;
    }

    /** The JSON values in one request body. Each takes about 100 bytes when parsed, however short its text is. */
    public long jsonValues() {
        return heapBytes / 1_024;
    }

    /**
     * What one request may expand to. Such a request runs alone and briefly, so it borrows from the accounts of the
     * connections, which are rarely all full, and from the unused data limit. A quarter of that covers the
     * error of the estimates.
     */
    public long expansion(long dataBytes) {
        return heapBytes / 8 + Math.max(0, data() - dataBytes) / 4 * 3;
    }

    /** Encoded output that the sockets have not accepted yet, on all ports. It is stored off the heap. */
    public long sendBuffers() {
        return Math.clamp(heapBytes / 32, 8 * MIB, 256 * MIB);
    }

    /** The limit for the sum of {@link #clients}, {@link #httpClients} and {@link #watches}, in bytes. */
    public long connectionState() {
        return heapBytes / 5;
    }

    /** Watches and configuration subscriptions. */
    public long watches() {
        return heapBytes / 8;
    }

    /** The number of connections to the client port. */
    public int clients() {
        return (int) Math.min(Integer.MAX_VALUE, heapBytes / 8 / CLIENT_BYTES);
    }

    /** The number of HTTP connections that can each have a waiting request. */
    public int httpClients(boolean tls) {
        return (int) Math.min(Integer.MAX_VALUE, heapBytes / 6 / httpClientBytes(tls));
    }

    public static int httpClientBytes(boolean tls) {
        return HTTP_CLIENT_BYTES + (tls ? TLS_BYTES : 0);
    }
}
