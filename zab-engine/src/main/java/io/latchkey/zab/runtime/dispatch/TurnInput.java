package io.latchkey.zab.runtime.dispatch;

import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The unprocessed input that the current turn took from the {@link Inbox}. Reused for every turn, and confined to it.
 */
public final class TurnInput {
    /** A submission that has not been numbered yet. */
    public record QueuedSubmission(Submission submission, ReplyTo replyTo, int bytes) {}

    /** @param sessionId the session that the sync renews, or 0 for none */
    public record QueuedSync(long sessionId, ReplyTo replyTo) {}

    /**
     * The input from one peer.
     *
     * @param link the link that it arrived on, or the most recent one
     * @param up whether the link is believed to be up
     * @param snapshotSent whether a snapshot was completely sent on the link
     */
    public record PeerInput(int peer, long link, boolean up, boolean snapshotSent, Queue<byte[]> frames) {}

    /** The outcome of writing a snapshot. The failure is null on success. */
    public record SnapshotOutcome(long zxid, @Nullable Throwable failure) {}

    public List<QueuedSubmission> submissions = new ArrayList<>();
    public final List<QueuedSync> syncs = new ArrayList<>();
    public final List<PeerInput> peerInputs = new ArrayList<>();
    public final List<Subscriber> subscribers = new ArrayList<>();
    public final List<Subscriber> unsubscribers = new ArrayList<>();
    private static final long[] NO_SESSIONS = {};

    public long[] touches = NO_SESSIONS;
    public long durableTicket;
    public boolean tick;
    public boolean closed;

    @Nullable
    public SnapshotOutcome snapshot;

    @Nullable
    public Throwable failure;

    public void clear() {
        submissions.clear();
        syncs.clear();
        peerInputs.clear();
        subscribers.clear();
        unsubscribers.clear();
        touches = NO_SESSIONS;
        durableTicket = 0;
        tick = false;
        snapshot = null;
    }
}
