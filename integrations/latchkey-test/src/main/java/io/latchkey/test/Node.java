package io.latchkey.test;

import io.latchkey.server.NodeEnvironment;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.ServerConfig;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.test.LatchkeyServerBuilder.Setup;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.Ticker;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.engine.EngineEnvironment;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.storage.Storage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One server, which a test can stop and start again. Its data stay. Any thread may ask; one at a time starts and stops.
 */
final class Node {
    private static final String HOST = "127.0.0.1";

    private final Vertx vertx;
    final int id;
    private final ServerConfig config;
    private final MemoryMachine machine = new MemoryMachine();
    private final AtomicReference<Throwable> fatal = new AtomicReference<>();
    private volatile @Nullable Life life;

    private record Life(NodeVerticle verticle, String deployment) {}

    /** @param peers as in {@code peers.servers}; null for a server alone */
    Node(Vertx vertx, int id, Setup setup, @Nullable String peers) {
        this.vertx = vertx;
        this.id = id;
        try {
            this.config = ServerConfig.of(SettingsLoader.load(null, Map.of(), settings(id, setup, peers)));
        } catch (ConfigException e) {
            throw new IllegalStateException("invalid server settings: " + e.getMessage(), e);
        }
    }

    private static Map<Setting<?>, String> settings(int id, Setup setup, @Nullable String peers) {
        Map<Setting<?>, String> settings = new HashMap<>();
        settings.put(Settings.ID, Integer.toString(id));
        settings.put(Settings.DATA_DIR, "memory"); // this name is only printed; nothing is opened there
        settings.put(Settings.CLIENT_ADDRESS, HOST);
        settings.put(Settings.CLIENT_PORT, "0");
        settings.put(Settings.CLIENT_MAX_PER_ADDRESS, "0");
        settings.put(Settings.CLIENT_FOUR_LETTER_WORDS, "*");
        settings.put(
                Settings.CLIENT_MIN_SESSION_TIMEOUT_MS,
                millis(setup.sessionTimeoutMin().toMillis()));
        settings.put(
                Settings.CLIENT_MAX_SESSION_TIMEOUT_MS,
                millis(setup.sessionTimeoutMax().toMillis()));
        settings.put(Settings.HTTP_ADDRESS, HOST);
        settings.put(Settings.HTTP_PORT, "0");
        settings.put(Settings.HTTP_ADMIN_KEY_REQUIRED, "false");
        settings.put(Settings.HTTP_APOLLO_KEY, "known to all, as it protects nothing");
        settings.put(Settings.HTTP_CLIENTS_OF, Settings.ALL_CENTERS);
        settings.put(Settings.ENGINE_TICK_MS, millis(setup.tick().toMillis()));
        settings.put(Settings.HTTP_PASSWORD_ROUNDS, "10000"); // tests need no protection against guesses
        Setup.Certificate certificate = setup.certificate();
        if (certificate != null) {
            settings.put(Settings.CLIENT_TLS_PORT, "0");
            Settings.Certificate files = Settings.CLIENT_TLS_CERTIFICATE;
            settings.put(files.file(), certificate.certificate().toString());
            settings.put(files.key(), certificate.key().toString());
        }
        if (peers != null) {
            settings.put(Settings.PEERS_SERVERS, peers);
            // all servers share this process: if one is silent, so are the others, on a busy machine or at a breakpoint
            settings.put(Settings.ENGINE_SYNC_LIMIT_MS, "20000");
        }
        return settings;
    }

    private static String millis(long time) {
        return Long.toString(time);
    }

    /** Starts the server. Completes when its ports are open; {@link #state} tells whether it serves. */
    Future<Void> start() {
        NodeVerticle verticle = new NodeVerticle(config, machine, problem -> fatal.compareAndSet(null, problem));
        return vertx.deployVerticle(verticle).map(deployment -> {
            life = new Life(verticle, deployment);
            return null;
        });
    }

    /** Stops the server; does nothing if it is down. */
    Future<Void> stop() {
        Life current = life;
        life = null;
        return current == null ? Future.succeededFuture() : vertx.undeploy(current.deployment());
    }

    boolean up() {
        return life != null;
    }

    private int port(ToIntFunction<NodeVerticle> which) {
        Life current = life;
        return current == null ? 0 : which.applyAsInt(current.verticle());
    }

    /** 0 while it is down. */
    int clientPort() {
        return port(NodeVerticle::clientPort);
    }

    /** 0 while it is down, and if it has no port for TLS. */
    int clientTlsPort() {
        return port(NodeVerticle::clientTlsPort);
    }

    /** 0 while it is down. */
    int httpPort() {
        return port(NodeVerticle::httpPort);
    }

    /** Where clients of Nacos connect that speak gRPC; 0 while it is down. */
    int nacosPort() {
        return port(NodeVerticle::nacosPort);
    }

    /** Null while it is down. */
    @Nullable
    ZabServer engine() {
        Life current = life;
        return current == null ? null : current.verticle().engine();
    }

    boolean serving() {
        ServerState state = state();
        return state != null && state.inBroadcast();
    }

    boolean leading() {
        ServerState state = state();
        return state != null && state.leading();
    }

    private @Nullable ServerState state() {
        ZabServer engine = engine();
        return engine == null ? null : engine.status().state();
    }

    /** Lets the server's clock stand still. */
    void setFrozen(boolean on) {
        machine.setFrozen(on);
    }

    /** Why the server has stopped by itself; null if it has not. */
    @Nullable
    Throwable fatal() {
        return fatal.get();
    }

    /**
     * A machine without a disk. It keeps the data of its node from one life of the node to the next, and its clock can
     * stand still.
     */
    private static final class MemoryMachine implements NodeEnvironment {
        private final MemoryStorage storage = MemoryStorage.empty();
        private volatile boolean frozen;

        /** Opens the storage for one life of the node. It has everything that the life before has written. */
        @Override
        public Storage open(DiskConfig config) {
            return storage;
        }

        @Override
        public EngineEnvironment engineEnvironment(EngineConfig config, Storage storage, PeerTransport peers) {
            EngineEnvironment usual = EngineEnvironment.of(config, storage, peers);
            Ticker ticker = new FreezableTicker(usual.ticker());
            return new EngineEnvironment(usual.storage(), usual.peers(), ticker, usual.wallClockMs());
        }

        /** Lets the clock stand still, in this life and later ones. */
        void setFrozen(boolean on) {
            frozen = on;
        }

        /** A ticker whose ticks are lost while the machine is frozen. Thread-safe. */
        private final class FreezableTicker implements Ticker {
            private final Ticker real;

            FreezableTicker(Ticker real) {
                this.real = real;
            }

            @Override
            public void start(Runnable tick) {
                real.start(() -> {
                    if (!frozen) {
                        tick.run();
                    }
                });
            }

            @Override
            public void close() {
                real.close();
            }
        }
    }
}
