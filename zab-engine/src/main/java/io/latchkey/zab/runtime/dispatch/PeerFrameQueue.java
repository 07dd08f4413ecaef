package io.latchkey.zab.runtime.dispatch;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The unread frames from one peer. Frames of a lost link are dropped, so only the latest link matters. Guarded by the
 * inbox's lock.
 */
public final class PeerFrameQueue {
    public static final long NO_LINK = -1;

    /** The memory overhead of a frame. */
    private static final int FRAME_OVERHEAD_BYTES = 64;

    private final int peer;
    private final long bytesMax;
    private Queue<byte[]> frames = new ArrayDeque<>();
    private Queue<byte[]> drained = new ArrayDeque<>(); // The queue passed to the last turn.
    private long bytes;
    private long link = NO_LINK;
    private boolean up;
    private boolean overflowed;
    private boolean changed;
    private boolean snapshotSent;

    PeerFrameQueue(int peer, long bytesMax) {
        this.peer = peer;
        this.bytesMax = bytesMax;
    }

    void up(long newLink) {
        reset();
        link = newLink;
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

    /** Records that a snapshot was completely sent on this link, so held-back messages may follow. */
    void snapshotSent(long ofLink) {
        snapshotSent |= ofLink == link && up;
    }

    /**
     * Queues a frame. Returns true on the first overflow, after which the link is unusable and its frames are dropped.
     */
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

    /** Returns the approximate size of the queued frames. */
    long bytes() {
        return bytes;
    }

    /** Returns whether there is input from the link. */
    boolean hasInput() {
        return changed || snapshotSent;
    }

    /** Moves the frames to {@code input}. The previous turn has ended, so its queue is reused. */
    void drainTo(TurnInput input) {
        if (changed || snapshotSent || !frames.isEmpty()) {
            Queue<byte[]> now = frames;
            input.peerInputs.add(new TurnInput.PeerInput(peer, link, up, snapshotSent, now));
            frames = drained;
            frames.clear();
            drained = now;
            bytes = 0;
            changed = false;
            snapshotSent = false;
        }
    }
}
