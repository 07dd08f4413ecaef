package io.latchkey.server;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.ServerClock;
import io.latchkey.server.platform.IoUringDiskIo;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.engine.EngineEnvironment;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.Storage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The environment of a node, excluding the network: its storage, its clocks and its memory. */
public interface NodeEnvironment {
    /** Opens the storage for one run of the node, which closes it. Called on a thread that may block. */
    Storage open(DiskConfig config) throws IOException;

    /**
     * Preloads classes that would slow down {@link #open}. Runs concurrently with startup, on a separate thread that
     * may block.
     */
    default void warmUp() {}

    /** Returns the engine's environment. Uses the system clocks by default. */
    default EngineEnvironment engineEnvironment(EngineConfig config, Storage storage, PeerTransport peers) {
        return EngineEnvironment.of(config, storage, peers);
    }

    /** Returns the clock of the features above the engine. */
    default ServerClock clock() {
        return ServerClock.SYSTEM;
    }

    /** Returns the heap that the node divides among its parts. */
    default MemoryBudget memory() {
        return MemoryBudget.ofProcess();
    }

    /** Returns whether the node may resize the heap, which it must not do inside an application. */
    default boolean ownsHeap() {
        return false;
    }

    /** Returns whether the storage is in the configured directories, so that other files belong there too. */
    default boolean usesDataDir() {
        return false;
    }

    /** Returns the event loops that write to the journal, if the host supports this. The node closes them. */
    default Future<@Nullable IoUringDiskIo> diskLoops(Vertx vertx) {
        return Future.succeededFuture();
    }

    /** Returns the local host's environment, which stores data in the configured directories. */
    static NodeEnvironment local() {
        return new NodeEnvironment() {
            @Override
            public Storage open(DiskConfig config) throws IOException {
                return DiskStorage.open(config);
            }

            @Override
            public void warmUp() {
                DiskStorage.warmUp();
            }

            @Override
            public boolean usesDataDir() {
                return true;
            }

            @Override
            public boolean ownsHeap() {
                return true;
            }

            @Override
            public Future<@Nullable IoUringDiskIo> diskLoops(Vertx vertx) {
                return IoUringDiskIo.open(vertx);
            }
        };
    }
}
