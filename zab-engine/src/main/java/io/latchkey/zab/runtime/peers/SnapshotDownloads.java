package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.storage.SnapshotStore;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Manages the inbound snapshot transfer, of which there is at most one. Confined to the engine's turn. */
public final class SnapshotDownloads {
    private final SnapshotStore store;
    private final PeerTransport transport;
    private @Nullable SnapshotDownload current;
    private @Nullable SnapshotDownload ended;
    /** Downloads whose threads are not yet known to have exited. */
    private final List<SnapshotDownload> running = new ArrayList<>();

    public SnapshotDownloads(SnapshotStore store, PeerTransport transport) {
        this.store = store;
        this.transport = transport;
    }

    /** Starts or resumes a download, and returns the number of chunks already received. */
    long start(int peer, long link, PeerFrame.SnapshotStart start) {
        SnapshotDownload download = current;
        if (download == null || !download.isResumedBy(start)) {
            drop();
            running.removeIf(SnapshotDownload::hasEnded);
            download = new SnapshotDownload(store, transport, start);
            running.add(download);
            download.start();
            current = download;
        }
        return download.attach(peer, link, start);
    }

    /** @throws FormatException if no snapshot was announced */
    SnapshotDownload current() {
        if (current == null) {
            throw new FormatException("received a chunk of an unannounced snapshot");
        }
        return current;
    }

    /** Returns the complete snapshot, which {@link #discardUnclaimed} discards unless it has been kept by then. */
    ReceivedSnapshot end(long followerSession) {
        ReceivedSnapshot whole = current().received(followerSession);
        ended = current;
        current = null;
        return whole;
    }

    /** Discards an unclaimed snapshot. Called after the latest input has been processed. */
    void discardUnclaimed() {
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

    /** Waits for all download threads to exit. */
    void close() {
        discardUnclaimed();
        drop();
        running.forEach(SnapshotDownload::join);
    }
}
