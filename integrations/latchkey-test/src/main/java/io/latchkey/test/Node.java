package io.latchkey.test;

import io.latchkey.compat.AdapterSettings;
import io.latchkey.compat.CompatProtocol;
import io.latchkey.server.NodeEnvironment;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One restartable server that retains its data. One thread at a time starts and stops it, and any thread may query it.
 */
final class Node {
    private static final String HOST = "127.0.0.1";

    private final Vertx vertx;
    final int id;
    private final ServerConfig config;
    private final MemoryMachine machine;
    private final AtomicReference<Throwable> fatal = new AtomicReference<>();
    private volatile @Nullable Life life;

    private record Life(NodeVerticle verticle, String deployment) {}

    /** @param peers the value of {@code peers.servers}, or null for a standalone server */
    Node(Vertx vertx, ActiveClock clock, int id, Setup setup, @Nullable String peers) {
        this.machine = new MemoryMachine(clock);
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
        settings.put(Settings.DATA_DIR, "memory"); // Only displayed; nothing is opened there.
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
        settings.put(AdapterSettings.APOLLO_KEY, "known to all, as it protects nothing");
        settings.put(AdapterSettings.ENABLED, CompatProtocol.allNames());
        settings.put(Settings.ENGINE_TICK_MS, millis(setup.tick().toMillis()));
        settings.put(Settings.ENGINE_NATIVE_TLS, "false"); // The shaded jar has no native libraries.
        settings.put(Settings.HTTP_PASSWORD_ROUNDS, "10000"); // Tests need no brute-force protection.
        Setup.Certificate certificate = setup.certificate();
        if (certificate != null) {
            settings.put(Settings.CLIENT_TLS_PORT, "0");
            Settings.Certificate files = Settings.CLIENT_TLS_CERTIFICATE;
            settings.put(files.file(), certificate.certificate().toString());
            settings.put(files.key(), certificate.key().toString());
        }
        if (peers != null) {
            settings.put(Settings.PEERS_SERVERS, peers);
            // All servers share this process, so a busy machine or a breakpoint pauses them together.
            settings.put(Settings.ENGINE_SYNC_LIMIT_MS, "20000");
        }
        return settings;
    }

    private static String millis(long time) {
        return Long.toString(time);
    }

    /** Starts the server. Completes when its ports are open; {@link #state} reports whether it is serving. */
    Future<Void> start() {
        NodeVerticle verticle = new NodeVerticle(config, machine, problem -> fatal.compareAndSet(null, problem));
        return vertx.deployVerticle(verticle).map(deployment -> {
            life = new Life(verticle, deployment);
            ZabServer started = verticle.engine();
            machine.clock.watch(probe -> offer(started, probe));
            return null;
        });
    }

    /** Runs a probe in the engine's next turn. Unlike a request, a subscription is served without a quorum. */
    private boolean offer(@Nullable ZabServer started, Runnable probe) {
        if (started == null || !started.equals(engine())) {
            return false;
        }
        started.subscribe(new ZabServer.Subscriber() {
            @Override
            public void onBatch(ZabServer.Batch batch) {
                started.unsubscribe(this);
                probe.run();
            }
        });
        return true;
    }

    /** Stops the server if it is running. */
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

    /** Returns 0 while stopped. */
    int clientPort() {
        return port(NodeVerticle::clientPort);
    }

    /** Returns 0 while stopped or if there is no TLS port. */
    int clientTlsPort() {
        return port(NodeVerticle::clientTlsPort);
    }

    /** Returns 0 while stopped. */
    int httpPort() {
        return port(NodeVerticle::httpPort);
    }

    /** Returns the port for Nacos gRPC clients, or 0 while stopped. */
    int nacosPort() {
        return port(NodeVerticle::adapterPort);
    }

    /** Returns null while stopped. */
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

    /** Pauses or resumes the server's clock. */
    void setFrozen(boolean on) {
        machine.setFrozen(on);
    }

    /** Returns the fatal error that stopped the server, or null. */
    @Nullable
    Throwable fatal() {
        return fatal.get();
    }

    /** A diskless environment that retains its data across restarts and whose clock can be paused. */
    private static final class MemoryMachine implements NodeEnvironment {
        private final MemoryStorage storage = MemoryStorage.empty();
        private final ActiveClock clock;
        private volatile boolean frozen;

        MemoryMachine(ActiveClock clock) {
            this.clock = clock;
        }

        /** Opens the storage for one run, with everything that the previous run wrote. */
        @Override
        public Storage open(DiskConfig config) {
            return storage;
        }

        @Override
        public EngineEnvironment engineEnvironment(EngineConfig config, Storage storage, PeerTransport peers) {
            EngineEnvironment usual = EngineEnvironment.of(config, storage, peers);
            Ticker ticker = new FreezableTicker(usual.ticker(), TimeUnit.MILLISECONDS.toNanos(config.tickMs()));
            return new EngineEnvironment(usual.storage(), usual.peers(), ticker, usual.wallClockMs());
        }

        /** Pauses or resumes the clock, for this and later runs. */
        void setFrozen(boolean on) {
            frozen = on;
        }

        /** A ticker that drops ticks while frozen, and never runs ahead of the shared clock. */
        private final class FreezableTicker implements Ticker {
            private final Ticker real;
            private final long tickNanos;
            private long due = clock.nanos(); // Confined to the ticking thread.

            FreezableTicker(Ticker real, long tickNanos) {
                this.tickNanos = tickNanos;
                this.real = real;
            }

            @Override
            public void start(Runnable tick) {
                real.start(() -> {
                    long now = clock.nanos();
                    if (!frozen && now - due >= 0) {
                        due = now + Math.max(due - now, -tickNanos) + tickNanos;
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
