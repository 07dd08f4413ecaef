package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * This server's uncommitted submissions, by consecutive number. Numbering starts at a random value on each start, so
 * that a transaction from an earlier run matches no submission. Confined to the engine's turn.
 */
final class PendingSubmissions {
    private final Map<Long, TurnInput.QueuedSubmission> entries =
            new LinkedHashMap<>(); // In ascending order of number.
    private final Inbox inbox;
    /** Distinguishes this run of the server from others. */
    final long startId;

    private long lastNumber;
    private int releasedCount;
    private long releasedBytes;
    private long lost;

    /** @param start a random, non-negative value that is unique to this run */
    PendingSubmissions(Inbox inbox, long start) {
        this.inbox = inbox;
        startId = start;
        lastNumber = start;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Adds a submission and returns its number. */
    long add(TurnInput.QueuedSubmission submitted) {
        entries.put(++lastNumber, submitted);
        return lastNumber;
    }

    /** Removes a submission and returns its requester. */
    @Nullable
    ReplyTo remove(long number) {
        TurnInput.QueuedSubmission entry = entries.remove(number);
        if (entry == null) {
            return null;
        }
        markCompleted(entry.bytes());
        return entry.replyTo();
    }

    /** Returns the znode data that the submission writes. */
    byte @Nullable [] data(long number) {
        TurnInput.QueuedSubmission entry = entries.get(number);
        Request request = entry == null ? null : entry.submission().request();
        if (request instanceof Request.SetData r) {
            return r.data();
        }
        return request instanceof Request.Create r ? r.data() : null;
    }

    /** Visits all pending submissions in ascending order of number. */
    void forEach(BiConsumer<Long, Submission> action) {
        entries.forEach((number, entry) -> action.accept(number, entry.submission()));
    }

    /** Records the completion of one submission counted by the inbox. */
    void markCompleted(int bytes) {
        releasedCount++;
        releasedBytes += bytes;
    }

    /** Abandons all submissions without a response. */
    void clear() {
        lost += entries.size();
        entries.values().forEach(e -> markCompleted(e.bytes()));
        entries.clear();
    }

    /** Returns the number of submissions abandoned since startup. */
    long lost() {
        return lost;
    }

    /** Releases inbox capacity for the submissions completed since the last call. */
    void releaseCapacity() {
        if (releasedCount > 0) {
            inbox.release(releasedCount, releasedBytes);
            releasedCount = 0;
            releasedBytes = 0;
        }
    }
}
