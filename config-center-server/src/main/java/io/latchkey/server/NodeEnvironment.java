package io.latchkey.server;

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

/** What a node runs on, but for the network: where its data lives, and what its time comes from. */
public interface NodeEnvironment {
    /** Storage for one run of the node, which also closes it. Called on a thread that may block. */
    Storage open(DiskConfig config) throws IOException;

    /**
     * Loads classes ahead that {@link #open} would take long for. Runs beside everything else, on another thread that
     * may block.
     */
    default void warmUp() {}

    /** With the clocks of this computer, unless an implementation has others. */
    default EngineEnvironment engineEnvironment(EngineConfig config, Storage storage, PeerTransport peers) {
        return EngineEnvironment.of(config, storage, peers);
    }

    /** Event loops that write to the journal, if this machine has such; the node closes them. */
    default Future<@Nullable IoUringDiskIo> diskLoops(Vertx vertx) {
        return Future.succeededFuture();
    }

    /** This computer: data in the directories that the configuration names. */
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
            public Future<@Nullable IoUringDiskIo> diskLoops(Vertx vertx) {
                return IoUringDiskIo.open(vertx);
            }
        };
    }
}
