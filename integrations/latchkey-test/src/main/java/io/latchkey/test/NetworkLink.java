package io.latchkey.test;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A proxy between clients and the servers, into which network faults can be injected without affecting other links.
 * Each client created by a {@link LatchkeyServer} has one, and {@link LatchkeyServer#link(String)} creates links for
 * other clients. Thread-safe. Methods return after they have taken effect.
 */
public final class NetworkLink {
    private static final String HOST = "127.0.0.1";
    private static final int CONNECTIONS_MAX = 1_000;
    private static final int NACOS_PORTS_APART = 1_000;
    private static final int ATTEMPTS = 5;

    private final ServerNetwork network;
    private final String name;
    private final List<NetServer> ports = new ArrayList<>();
    private final Set<LinkConnection> connections = new LinkedHashSet<>();
    private final FreezeTimer freezeTimer;

    private boolean refusing;
    private volatile long session;

    private NetworkLink(ServerNetwork network, String name) {
        this.network = network;
        this.name = name;
        this.freezeTimer = new FreezeTimer(network.vertx, network.time);
    }

    /** @param serverPorts the servers' current ports, with 0 for a stopped server */
    static NetworkLink open(ServerNetwork network, String name, List<IntSupplier> serverPorts) {
        return open(network, name, serverPorts, Collections.nCopies(serverPorts.size(), 0));
    }

    /** @param own the link's own ports, one per server, with 0 for any free port */
    static NetworkLink open(ServerNetwork network, String name, List<IntSupplier> serverPorts, List<Integer> own) {
        return network.call("opening link " + name, () -> {
            NetworkLink link = new NetworkLink(network, name);
            network.add(link);
            Future<?> all = Future.succeededFuture();
            // Sequentially, so that the link's ports are in server order.
            for (int i = 0; i < serverPorts.size(); i++) {
                IntSupplier port = serverPorts.get(i);
                int at = own.get(i);
                all = all.compose(ignored -> network.listen(at, socket -> link.connected(socket, port))
                        .onSuccess(link.ports::add));
            }
            return all.map(link);
        });
    }

    /**
     * Opens the link to the servers' HTTP ports, and a second link 1,000 ports higher, where Nacos clients of version 2
     * or later connect.
     *
     * @param http the current HTTP ports, with 0 for a stopped server
     * @param nacos the corresponding Nacos ports
     */
    static NetworkLink openHttp(ServerNetwork network, List<IntSupplier> http, List<IntSupplier> nacos) {
        for (int attempt = 1; ; attempt++) {
            List<Integer> ports = List.copyOf(Ensemble.freePorts(http.size(), NACOS_PORTS_APART));
            try {
                NetworkLink link = open(network, "http", http, ports);
                open(
                        network,
                        "nacos",
                        nacos,
                        ports.stream().map(port -> port + NACOS_PORTS_APART).toList());
                return link;
            } catch (IllegalStateException e) {
                // Another process took the port. Anything already open is closed with the network.
                if (!Ensemble.takenPort(e) || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void connected(NetSocket socket, IntSupplier port) {
        if (refusing || connections.size() >= CONNECTIONS_MAX) {
            socket.close();
            return;
        }
        LinkConnection connection = new LinkConnection(socket, port, this::sessionSeen, connections::remove);
        connections.add(connection);
        connection.begin(network.dialer, isFrozen());
    }

    private void sessionSeen(long id) {
        session = id;
        network.sessionSeen(id, this);
    }

    private boolean isFrozen() {
        return freezeTimer.on() || network.isFrozen();
    }

    /** Pauses or resumes traffic according to the current state. Confined to the event loop. */
    void applyState() {
        boolean frozen = isFrozen();
        List.copyOf(connections).forEach(connection -> connection.setFrozen(network.dialer, frozen));
    }

    /** Returns the name of the link. */
    public String name() {
        return name;
    }

    /** Returns the connect string of this link, with one address per server. The addresses never change. */
    public String connectString() {
        return ports.stream().map(server -> HOST + ":" + server.actualPort()).collect(Collectors.joining(","));
    }

    /** Returns the ID of the session that was last opened or resumed on this link. It may have ended since. */
    public OptionalLong sessionId() {
        long id = session;
        return id == 0 ? OptionalLong.empty() : OptionalLong.of(id);
    }

    /** Closes all connections and refuses new ones until {@link #heal}. The servers keep running. */
    public void partition() {
        network.run("partitioning link " + name, () -> {
            refusing = true;
            List.copyOf(connections).forEach(LinkConnection::cut);
        });
    }

    /**
     * Blocks all traffic until {@link #heal}. Connections stay open, new ones are accepted, and the servers keep
     * running.
     */
    public void freeze() {
        stop(null);
    }

    /** Blocks traffic like {@link #freeze()} and resumes it after {@code time}. Returns immediately. */
    public void freeze(Duration time) {
        stop(time);
    }

    private void stop(@Nullable Duration time) {
        network.run("freezing link " + name, () -> {
            freezeTimer.begin(time, this::endFaults);
            applyState();
        });
    }

    /** Clears all faults of this link. */
    public void heal() {
        network.run("healing link " + name, this::endFaults);
    }

    /** Performs {@link #heal} on the event loop. */
    void endFaults() {
        refusing = false;
        freezeTimer.end();
        applyState();
    }

    /** Closes all connections and releases the ports. */
    void close() {
        network.<Void>call("closing link " + name, () -> {
            network.remove(this);
            freezeTimer.end();
            refusing = true;
            List.copyOf(connections).forEach(LinkConnection::cut);
            return Future.join(ports.stream().map(NetServer::close).toList()).mapEmpty();
        });
    }

    @Override
    public String toString() {
        return "link " + name + " at " + connectString();
    }

    /** One client connection proxied through a {@link NetworkLink}. Confined to the event loop. */
    private static final class LinkConnection {
        private final NetSocket client;
        private final IntSupplier serverPort;
        private final HandshakeReader handshake;
        private final Consumer<LinkConnection> ended;
        private @Nullable Direction up;
        private @Nullable Direction down;
        private boolean dialed;
        private boolean frozen;
        private boolean over;

        /**
         * @param serverPort supplies 0 while the server is stopped
         * @param session receives the session id
         * @param ended called once when the connection closes
         */
        LinkConnection(NetSocket client, IntSupplier serverPort, LongConsumer session, Consumer<LinkConnection> ended) {
            this.client = client;
            this.serverPort = serverPort;
            this.handshake = new HandshakeReader(session);
            this.ended = ended;
            client.pause();
            // Not the close handler, because data sent before the end must be forwarded first.
            client.endHandler(ignored -> cut());
            client.exceptionHandler(ignored -> cut());
        }

        /** Handles a new client connection, which stays paused if {@code frozen} is true. */
        void begin(NetClient dialer, boolean frozen) {
            this.frozen = frozen;
            if (frozen || dialed || over) {
                return;
            }
            dialed = true;
            int port = serverPort.getAsInt();
            if (port == 0) {
                cut();
                return;
            }
            dialer.connect(port, HOST).onComplete(connected -> {
                if (connected.failed() || over) {
                    if (connected.succeeded()) {
                        connected.result().close();
                    }
                    cut();
                } else {
                    join(connected.result());
                }
            });
        }

        private void join(NetSocket server) {
            server.endHandler(ignored -> cut());
            server.exceptionHandler(ignored -> cut());
            up = new Direction(client, server, bytes -> {});
            down = new Direction(server, client, handshake::read);
            applyState();
        }

        /** Pauses or resumes traffic. */
        void setFrozen(NetClient dialer, boolean on) {
            frozen = on;
            begin(dialer, on);
            applyState();
        }

        private void applyState() {
            if (up != null && down != null) {
                up.applyState();
                down.applyState();
            }
        }

        /** Closes both ends. */
        void cut() {
            if (over) {
                return;
            }
            over = true;
            client.close();
            if (down != null) {
                down.from.close();
            }
            ended.accept(this);
        }

        /** One direction of the connection. */
        private final class Direction {
            private final NetSocket from;
            private boolean full;

            Direction(NetSocket from, NetSocket to, Consumer<Buffer> passing) {
                this.from = from;
                from.handler(bytes -> {
                    passing.accept(bytes);
                    to.write(bytes);
                    if (to.writeQueueFull()) {
                        full = true;
                        applyState();
                        to.drainHandler(ignored -> {
                            full = false;
                            applyState();
                        });
                    }
                });
            }

            void applyState() {
                if (frozen || full) {
                    from.pause();
                } else {
                    from.resume();
                }
            }
        }

        /**
         * Extracts the session id from a server's first bytes on a connection. A handshake response consists of length,
         * version, timeout, session id and password. Other responses, such as those to four-letter words, are ignored.
         */
        private static final class HandshakeReader {
            private static final int REPLY_BYTES_MIN = 36;

            /** Includes the read-only flag and the negotiated protocol extension. */
            private static final int REPLY_BYTES_MAX = REPLY_BYTES_MIN + 1 + 3 * Integer.BYTES;

            private static final int ID_AT = 12;

            private final LongConsumer onSession;
            private final Buffer head = Buffer.buffer(ID_AT + Long.BYTES);
            private boolean done;

            /** @param onSession receives the id of a session that was opened or resumed */
            HandshakeReader(LongConsumer onSession) {
                this.onSession = onSession;
            }

            void read(Buffer bytes) {
                if (done) {
                    return;
                }
                head.appendBuffer(bytes, 0, Math.min(bytes.length(), ID_AT + Long.BYTES - head.length()));
                if (head.length() == ID_AT + Long.BYTES) {
                    done = true;
                    int length = head.getInt(0);
                    long id = head.getLong(ID_AT);
                    if (length >= REPLY_BYTES_MIN && length <= REPLY_BYTES_MAX && id != 0) {
                        onSession.accept(id);
                    }
                }
            }
        }
    }
}
