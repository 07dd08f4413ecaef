package io.latchkey.zab.runtime.dispatch;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Frames from one peer that the engine has not read yet. When a link is lost, its frames are dropped, so only the last
 * link counts. Under the inbox's lock.
 */
public final class PeerFrameQueue {
    public static final long NO_LINK = -1;

    /** What a frame costs beside its bytes. */
    private static final int FRAME_OVERHEAD_BYTES = 64;

    private final int peer;
    private final long bytesMax;
    private Queue<byte[]> frames = new ArrayDeque<>();
    private Queue<byte[]> handed = new ArrayDeque<>(); // to the last turn
    private long bytes;
    private long link = NO_LINK;
    private int version;
    private boolean up;
    private boolean overflowed;
    private boolean changed;
    private boolean snapshotSent;

    PeerFrameQueue(int peer, long bytesMax) {
        this.peer = peer;
        this.bytesMax = bytesMax;
    }

    void up(long newLink, int itsVersion) {
        reset();
        link = newLink;
        version = itsVersion;
        up = true;
        overflowed = false;
    }

    void down(long lostLink) {
        if (lostLink == link && up) {
            reset();
            up = false;
        }
    }

    private void reset() {
        frames.clear();
        bytes = 0;
        changed = true;
        snapshotSent = false;
    }

    /** The last chunk of a snapshot has been sent on this link: what was said since may follow. */
    void snapshotSent(long ofLink) {
        snapshotSent |= ofLink == link && up;
    }

    /** True if this frame was the first one too many: the link is of no more use, and what follows on it is dropped. */
    boolean add(long ofLink, byte[] frame) {
        if (ofLink != link || !up || overflowed) {
            return false;
        }
        bytes += frame.length + FRAME_OVERHEAD_BYTES;
        if (bytes > bytesMax) {
            overflowed = true;
            return true;
        }
        frames.add(frame);
        return false;
    }

    /** Of frames that wait here, about. */
    long bytes() {
        return bytes;
    }

    /** Of the link itself. */
    boolean hasInput() {
        return changed || snapshotSent;
    }

    /** The turn before has ended, so its queue can be used again. */
    void handTo(TurnInput input) {
        if (changed || snapshotSent || !frames.isEmpty()) {
            Queue<byte[]> now = frames;
            input.mails.add(new TurnInput.Mail(peer, link, version, up, snapshotSent, now));
            frames = handed;
            frames.clear();
            handed = now;
            bytes = 0;
            changed = false;
            snapshotSent = false;
        }
    }
}
