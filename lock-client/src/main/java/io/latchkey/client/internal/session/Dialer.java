package io.latchkey.client.internal.session;

import io.latchkey.client.internal.net.Network;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.session.ConnectString;
import io.latchkey.client.session.Loop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections. It tries every address of every server in shuffled order without delay, and repeats after a
 * jittered pause. Names are resolved again in each round, so that a moved server is found.
 */
final class Dialer {
    private static final long PAUSE_BASE_MILLIS = 20;
    private static final long PAUSE_MAX_MILLIS = 1_000;
    /**
     * The number of rounds to look for the leader. Right after a leader crash, the other servers may not know of it in
     * the first round.
     */
    private static final int ROUNDS_TO_LEADER = 2;
    /** The number of redirects that even a distant client accepts, enough to find the leader among three servers. */
    private static final int DISTANT_REDIRECTS = 2;
    /** The time limit for further redirects, counting one of the three round trips that each takes with TLS. */
    private static final long REDIRECT_MILLIS_MAX = 500;

    /** The minimum interval between searches for a writable server, which are futile if all servers are read-only. */
    private static final long WRITABLE_SEARCH_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Loop loop;
    private final Network network;
    private final List<ConnectString.HostPort> servers;
    private final long connectTimeoutMillis;
    private final Backoff backoff;
    /** The untried addresses of the last resolved server. */
    private final Deque<InetSocketAddress> addresses = new ArrayDeque<>();

    /** The servers that the latest search for a writable server has left, one per move. */
    private final List<InetSocketAddress> readOnly = new ArrayList<>();

    private long searchStartNanos;
    private boolean seeksWritable;
    private @Nullable InetSocketAddress current;
    /** The address of the last established connection, which has failed if the client is dialing. */
    private @Nullable InetSocketAddress established;
    /** All addresses of the last resolved server. */
    private List<InetSocketAddress> resolved = List.of();

    private int next;
    /** The number of addresses found in this round, and in the previous one. */
    private int found;

    private int foundBefore;
    /** The number of servers resolved since the last established session. */
    private int lookedUp;

    private int attempt;
    private int onRedirected;
    private boolean stopped;
    private Loop.@Nullable Timer timer;

    Dialer(Loop loop, Network network, ConnectString servers, long connectTimeoutMillis, long sessionTimeoutMillis) {
        this.loop = loop;
        this.network = network;
        this.connectTimeoutMillis = connectTimeoutMillis;
        this.servers = new ArrayList<>(servers.hosts());
        Collections.shuffle(this.servers, network.random());
        long capMillis = Math.clamp(sessionTimeoutMillis / 12, PAUSE_BASE_MILLIS + 1, PAUSE_MAX_MILLIS);
        this.backoff = new Backoff(PAUSE_BASE_MILLIS, capMillis, network.random());
    }

    /** The pending connection request, which the next attempt replaces. */
    private record DialRequest(int attempt, Consumer<Connection> connected, Consumer<String> failed) {}

    /**
     * Dials the next address, now or after a pause, abandoning any earlier attempt. Calls exactly one of the callbacks,
     * unless stopped or redialed first.
     */
    void dial(Consumer<Connection> connected, Consumer<String> failed) {
        cancelTimer();
        DialRequest caller = new DialRequest(++attempt, connected, failed);
        if (!addresses.isEmpty()) {
            connect(caller);
        } else if (lookedUp > 0 && lookedUp % servers.size() == 0) {
            timer = loop.after(backoff.nextMillis(), () -> lookUp(caller));
        } else {
            lookUp(caller);
        }
    }

    private boolean isDone(DialRequest caller) {
        return stopped || caller.attempt != attempt;
    }

    private void lookUp(DialRequest caller) {
        if (lookedUp++ % servers.size() == 0) {
            foundBefore = found;
            found = 0;
        }
        ConnectString.HostPort server = servers.get(next);
        next = (next + 1) % servers.size();
        // An unresponsive name server must not block access to the other servers.
        timer = loop.after(connectTimeoutMillis, () -> fail(caller, server + ": DNS lookup timed out"));
        var unused = network.lookUp(server.host()).whenComplete((all, unknown) -> {
            if (isDone(caller)) {
                return;
            }
            cancelTimer();
            if (unknown != null) {
                caller.failed.accept(server + ": unknown host");
                return;
            }
            List<InetAddress> shuffled = new ArrayList<>(all);
            Collections.shuffle(shuffled, network.random());
            resolved = shuffled.stream()
                    .map(address -> new InetSocketAddress(address, server.port()))
                    .sorted(Comparator.comparing((InetSocketAddress address) -> address.equals(established))
                            .thenComparing(readOnly::contains))
                    .toList();
            addresses.addAll(resolved);
            found += shuffled.size();
            connect(caller);
        });
    }

    private void fail(DialRequest caller, String reason) {
        if (!isDone(caller)) {
            caller.failed.accept(reason);
        }
    }

    private void connect(DialRequest caller) {
        InetSocketAddress address = addresses.remove();
        current = address;
        network.connect(
                address,
                connectTimeoutMillis,
                connection -> {
                    if (isDone(caller)) {
                        connection.close();
                    } else {
                        caller.connected.accept(connection);
                    }
                },
                reason -> fail(caller, address + ": " + reason));
    }

    boolean hasSeveralServers() {
        return servers.size() > 1;
    }

    /** An address, and the index of the listed server that it belongs to. */
    record Target(int server, InetSocketAddress address) {}

    /** Finds the target of a round's nth {@link HedgedResume} attempt, if it resolves. The current one comes last. */
    void findHedgeTarget(int n, Consumer<Target> then) {
        int index = (next + n) % servers.size();
        ConnectString.HostPort server = servers.get(index);
        if (hasSeveralServers()) {
            var unused = network.lookUp(server.host())
                    .thenAccept(all -> then.accept(
                            new Target(index, new InetSocketAddress(all.get(n % all.size()), server.port()))));
        } else if (!resolved.isEmpty()) {
            List<InetSocketAddress> ordered = resolved.stream()
                    .sorted(Comparator.comparing(address -> address.equals(current) || address.equals(established)))
                    .toList();
            then.accept(new Target(index, ordered.get(n % ordered.size())));
        }
    }

    /** Abandons the attempt in progress in favor of a connection to this target. */
    void onHedgeWon(Target target) {
        cancelTimer();
        attempt++;
        current = target.address();
        next = (target.server() + 1) % servers.size();
    }

    /** Resets the backoff after a server accepted the session. */
    void onSessionEstablished() {
        established = current;
        lookedUp = 0;
        addresses.clear(); // They may have changed by the next connection.
        onRedirected = 0;
        seeksWritable = false;
        backoff.reset();
    }

    /** Records that a usable server redirected the client to the leader. */
    void onRedirected() {
        onRedirected++;
    }

    /**
     * Returns whether another redirect is acceptable. Redirects are limited because the leader may be unreachable, and
     * because they would use up the connect timeout of a distant client.
     */
    boolean mayAcceptRedirect(long roundTripMillis) {
        boolean hasTime = onRedirected < DISTANT_REDIRECTS || onRedirected * roundTripMillis < REDIRECT_MILLIS_MAX;
        return hasTime && !seeksWritable && onRedirected < ROUNDS_TO_LEADER * otherServerCount();
    }

    private int otherServerCount() {
        return Math.max(servers.size(), Math.max(found, foundBefore)) - 1;
    }

    /** Returns whether the session may leave its read-only server. One search tries each other server once. */
    boolean tryLeaveReadOnlyServer(long nowNanos) {
        if (readOnly.isEmpty() || nowNanos - searchStartNanos >= WRITABLE_SEARCH_NANOS) {
            readOnly.clear();
            searchStartNanos = nowNanos;
        }
        if (current == null || readOnly.size() >= otherServerCount()) {
            return false;
        }
        readOnly.add(current);
        seeksWritable = true; // The leader may be the read-only server.
        return true;
    }

    void stop() {
        stopped = true;
        cancelTimer();
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /**
     * Decorrelated jitter: each delay is random between the base and three times the previous delay, so that clients of
     * a failed server do not reconnect in lockstep.
     */
    static final class Backoff {
        private final long baseMillis;
        private final long capMillis;
        private final RandomGenerator random;
        private long lastMillis;

        Backoff(long baseMillis, long capMillis, RandomGenerator random) {
            this.baseMillis = baseMillis;
            this.capMillis = capMillis;
            this.random = random;
            this.lastMillis = baseMillis;
        }

        long nextMillis() {
            lastMillis = Math.min(capMillis, random.nextLong(baseMillis, Math.max(baseMillis + 1, lastMillis * 3)));
            return lastMillis;
        }

        void reset() {
            lastMillis = baseMillis;
        }
    }
}
