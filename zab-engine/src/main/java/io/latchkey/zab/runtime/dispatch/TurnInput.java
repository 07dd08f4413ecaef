package io.latchkey.zab.runtime.dispatch;

import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * What the engine has taken from its {@link Inbox} for one turn and has not finished yet. The same object is used for
 * every turn. Engine's turn.
 */
public final class TurnInput {
    /** A submission that waits to be numbered. */
    public record QueuedSubmission(Submission submission, ReplyTo replyTo, int bytes) {}

    /**
     * What came from a peer.
     *
     * @param link the link it came by, or the last one that there was
     * @param version of the peer protocol that is spoken on it
     * @param up whether that link is up, as far as is known
     * @param snapshotSent whether a snapshot has been sent on it whole
     */
    public record Mail(int peer, long link, int version, boolean up, boolean snapshotSent, Queue<byte[]> frames) {}

    /** How the writing of a snapshot ended: well if there is no failure. */
    public record SnapshotOutcome(long zxid, @Nullable Throwable failure) {}

    public List<QueuedSubmission> submissions = new ArrayList<>();
    public final List<ReplyTo> syncs = new ArrayList<>();
    public final List<Mail> mails = new ArrayList<>();
    public final List<Subscriber> subscribers = new ArrayList<>();
    public final List<Subscriber> unsubscribers = new ArrayList<>();
    private static final long[] NOBODY = {};

    public long[] touches = NOBODY;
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
        mails.clear();
        subscribers.clear();
        unsubscribers.clear();
        touches = NOBODY;
        durableTicket = 0;
        tick = false;
        snapshot = null;
    }
}
