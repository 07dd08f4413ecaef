package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.storage.SnapshotStore;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The snapshot that this server receives at the moment; there is one at most. Engine's turn. */
public final class SnapshotDownloads {
    private final SnapshotStore store;
    private final PeerTransport transport;
    private @Nullable SnapshotDownload current;
    private @Nullable SnapshotDownload ended;
    /** Those that have not been found to have ended yet. */
    private final List<SnapshotDownload> running = new ArrayList<>();

    public SnapshotDownloads(SnapshotStore store, PeerTransport transport) {
        this.store = store;
        this.transport = transport;
    }

    /** How many chunks of what is offered are here already. */
    long start(int peer, long link, PeerFrame.SnapshotStart start) {
        SnapshotDownload download = current;
        if (download == null || !download.isOf(start)) {
            drop();
            running.removeIf(SnapshotDownload::hasEnded);
            download = new SnapshotDownload(store, transport, start);
            running.add(download);
            download.start();
            current = download;
        }
        return download.attach(peer, link, start);
    }

    /** @throws FormatException if none was announced */
    SnapshotDownload current() {
        if (current == null) {
            throw new FormatException("received a chunk of an unannounced snapshot");
        }
        return current;
    }

    /** The whole of it, which {@link #settle} drops unless it has been kept by then. */
    ReceivedSnapshot end(long bond) {
        ReceivedSnapshot whole = current().received(bond);
        ended = current;
        current = null;
        return whole;
    }

    /** After what came last has been dealt with. */
    void settle() {
        if (ended != null) {
            ended.cancel();
            ended = null;
        }
    }

    private void drop() {
        if (current != null) {
            current.cancel();
            current = null;
        }
    }

    /** Returns when no thread runs any more. */
    void close() {
        settle();
        drop();
        running.forEach(SnapshotDownload::join);
    }
}
