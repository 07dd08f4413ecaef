package io.latchkey.zab.disk;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.runtime.engine.EngineEnvironment;
import io.latchkey.zab.runtime.engine.ReplicatedServer;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import org.slf4j.LoggerFactory;

/**
 * A process that runs a single-server cluster and writes continuously. It prints {@code begins} at startup, {@code
 * recovered N} when it serves, {@code acked N} for each acknowledged write, and {@code stopped REASON} on a fatal
 * error, after which it exits with {@link #EXIT_STOPPED}.
 */
public class LoadedServer implements Subscriber {
    static final int EXIT_STOPPED = 3;

    /** A command-line flag that disables fsync. */
    static final String NO_SYNC = "no-sync";

    private static final int OUTSTANDING_MAX = 64;

    /** Frequent snapshots, so that crashes also interrupt snapshots and segments are purged. */
    private static final int SNAPSHOT_TXNS = 2_000;

    private final CompletableFuture<DataTree> recovered = new CompletableFuture<>();
    private final Semaphore room;

    /**
     * @param outstandingMax the maximum number of unacknowledged writes
     */
    protected LoadedServer(int outstandingMax) {
        room = new Semaphore(outstandingMax);
    }

    public static void main(String[] arguments) throws InterruptedException {
        new LoadedServer(OUTSTANDING_MAX).run(arguments);
    }

    protected final void run(String... arguments) throws InterruptedException {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);
        Path dir = Path.of(arguments[0]);
        System.out.println("begins");
        try {
            Storage storage = DiskStorage.open(new DiskConfig(dir, dir, 1 << 20, 64 << 10, false, 0));
            boolean skipsFsync = List.of(arguments).contains(NO_SYNC);
            run(skipsFsync ? new UnsyncedStorage(storage) : storage);
        } catch (IOException | RuntimeException | ExecutionException e) {
            stop(e);
        }
    }

    private void run(Storage storage) throws InterruptedException, ExecutionException {
        EngineConfig config = config();
        ReplicatedServer server =
                ReplicatedServer.create(config, environment(config, storage), List.of(), LoadedServer::stop);
        server.subscribe(this);
        server.start();
        long next = Writes.lastOf(recovered.get()) + 1;
        System.out.println("recovered " + (next - 1));
        while (true) {
            room.acquire();
            submit(server, Submission.ofServer(Writes.request(next)), new ReplyTo(this, next));
            next++;
        }
    }

    protected EngineEnvironment environment(EngineConfig config, Storage storage) {
        return EngineEnvironment.of(config, storage, PeerTransport.none());
    }

    /** Submits writes in call order. */
    protected void submit(ReplicatedServer server, Submission write, ReplyTo pending) {
        while (!server.submit(write, pending)) {
            Thread.onSpinWait();
        }
    }

    private static EngineConfig config() {
        ZabConfig zab = ZabConfig.of(1, QuorumConfig.majorityOf(1));
        return new EngineConfig(
                zab, 20, 10, 65, 1_000, 64 << 20, SNAPSHOT_TXNS, 1 << 28, 3, 3_000, EngineConfig.SnapshotRates.DEFAULT);
    }

    private static void stop(Throwable problem) {
        System.out.println("stopped " + problem.getMessage());
        System.out.flush();
        Runtime.getRuntime().halt(EXIT_STOPPED);
    }

    @Override
    public final void onBatch(Batch batch) {
        if (batch.state().serving()) {
            recovered.complete(batch.tree());
        }
        for (Committed one : batch.committed()) {
            ReplyTo pending = one.replyTo();
            if (pending != null && pending.owner() == this) {
                if (one.result() instanceof Result.Failed failed) {
                    stop(new IOException("write " + pending.handle() + " failed: " + failed));
                }
                System.out.println("acked " + pending.handle());
                room.release();
            }
        }
    }
}
