package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.WriteRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** One run of a single-server cluster with manual clocks, 10 ms ticks and one-tick expiry buckets. */
public final class SingleServer implements AutoCloseable {
    public static final EngineConfig CONFIG = new EngineConfig(
            ZabConfig.of(1, QuorumConfig.majorityOf(1)),
            10,
            1,
            0,
            1_000,
            64 << 20,
            100_000,
            1 << 28,
            3,
            5,
            EngineConfig.SnapshotRates.DEFAULT);

    final Recorder recorder = new Recorder();
    final List<Throwable> fatal = Collections.synchronizedList(new ArrayList<>());
    final CompletableFuture<Throwable> stopped = new CompletableFuture<>();
    public final ReplicatedServer server;
    private final ManualTicker ticker = new ManualTicker();

    SingleServer(EngineConfig config, Storage storage, AtomicLong wallClockMs, WriteRule... rules) {
        EngineEnvironment environment = new EngineEnvironment(storage, PeerTransport.none(), ticker, wallClockMs::get);
        server = ReplicatedServer.create(config, environment, List.of(rules), problem -> {
            fatal.add(problem);
            stopped.complete(problem);
        });
    }

    public SingleServer(EngineConfig config, Storage storage) {
        this(config, storage, new AtomicLong(1_000));
    }

    public SingleServer start() {
        server.subscribe(recorder);
        server.start();
        return this;
    }

    SingleServer serve() {
        start();
        recorder.awaitServing();
        return this;
    }

    Committed request(Request request) {
        return recorder.request(server, request);
    }

    public void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            ticker.tick(server);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
