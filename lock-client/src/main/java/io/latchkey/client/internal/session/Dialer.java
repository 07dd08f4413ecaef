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
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections: every address of every server once in shuffled order without delay, then again after a jittered
 * pause. Names are looked up anew in each round, so that a server that moved is found.
 */
final class Dialer {
    private static final long PAUSE_BASE_MILLIS = 20;
    private static final long PAUSE_MAX_MILLIS = 1_000;
    /**
     * How many rounds to look for the leader. When a leader has just died, the other servers may not know it in the
     * first one.
     */
    private static final int ROUNDS_TO_LEADER = 2;

    private final Loop loop;
    private final Network network;
    private final List<ConnectString.HostPort> servers;
    private final long connectTimeoutMillis;
    private final Backoff backoff;
    /** Addresses of the server that was looked up last, not tried yet. */
    private final Deque<InetSocketAddress> addresses = new ArrayDeque<>();

    private int next;
    /** How many addresses were found in this round, and in the one before. */
    private int found;

    private int foundBefore;
    /** Servers whose name was looked up since one took the session. */
    private int lookedUp;

    private int attempt;
    private int sentAway;
    private boolean stopped;
    private Loop.@Nullable Timer timer;

    Dialer(Loop loop, Network network, ConnectString servers, long connectTimeoutMillis, long sessionTimeoutMillis) {
        this.loop = loop;
        this.network = network;
        this.connectTimeoutMillis = connectTimeoutMillis;
        this.servers = new ArrayList<>(servers.hosts());
        Collections.shuffle(this.servers, network.random());
        long capMillis = Math.max(PAUSE_BASE_MILLIS + 1, Math.min(PAUSE_MAX_MILLIS, sessionTimeoutMillis / 12));
        this.backoff = new Backoff(PAUSE_BASE_MILLIS, capMillis, network.random());
    }

    /** The caller that waits for a connection; forgotten when the next attempt begins. */
    private record Caller(int attempt, Consumer<Connection> connected, Consumer<String> failed) {}

    /**
     * Dials the next address, now or after a pause, and forgets what was dialled before. Exactly one of the two is
     * called, unless stopped or dialled again before.
     */
    void dial(Consumer<Connection> connected, Consumer<String> failed) {
        cancelTimer();
        Caller caller = new Caller(++attempt, connected, failed);
        if (!addresses.isEmpty()) {
            connect(caller);
        } else if (lookedUp > 0 && lookedUp % servers.size() == 0) {
            timer = loop.after(backoff.nextMillis(), () -> lookUp(caller));
        } else {
            lookUp(caller);
        }
    }

    private boolean isDone(Caller caller) {
        return stopped || caller.attempt != attempt;
    }

    private void lookUp(Caller caller) {
        if (lookedUp++ % servers.size() == 0) {
            foundBefore = found;
            found = 0;
        }
        ConnectString.HostPort server = servers.get(next);
        next = (next + 1) % servers.size();
        // a name server that is silent must not keep us from the other servers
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
            shuffled.forEach(address -> addresses.add(new InetSocketAddress(address, server.port())));
            found += shuffled.size();
            connect(caller);
        });
    }

    private void fail(Caller caller, String why) {
        if (!isDone(caller)) {
            caller.failed.accept(why);
        }
    }

    private void connect(Caller caller) {
        InetSocketAddress address = addresses.remove();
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
                why -> fail(caller, address + ": " + why));
    }

    /** A server took the session: the next failure starts with a short pause again. */
    void succeeded() {
        lookedUp = 0;
        addresses.clear(); // they may have changed when the next connection is needed
        sentAway = 0;
        backoff.reset();
    }

    /** A server that could have served us has sent us to the leader. */
    void sentAway() {
        sentAway++;
    }

    /** Whether the next server may send us away too. There is a limit, since the leader may be out of our reach. */
    boolean mayChoose() {
        return sentAway < ROUNDS_TO_LEADER * (Math.max(servers.size(), Math.max(found, foundBefore)) - 1);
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
     * Decorrelated jitter: each delay is random between the base and three times the last one, so that clients which
     * lost the same server do not come back in step.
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
