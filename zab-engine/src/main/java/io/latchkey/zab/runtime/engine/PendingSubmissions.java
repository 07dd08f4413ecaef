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
 * The submissions of this server that are not yet committed, by number. Numbers rise by one. Each start of the server
 * begins with another random number, so a transaction from before the start answers nobody. Engine's turn.
 */
final class PendingSubmissions {
    private final Map<Long, TurnInput.QueuedSubmission> entries = new LinkedHashMap<>(); // in order of numbers
    private final Inbox inbox;
    /** Tells this start of the server from others. */
    final long startId;

    private long lastNumber;
    private int releasedCount;
    private long releasedBytes;
    private long lost;

    /** @param start at least 0, and random, so that no two starts have the same */
    PendingSubmissions(Inbox inbox, long start) {
        this.inbox = inbox;
        startId = start;
        lastNumber = start;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** The number under which the submission waits from now on. */
    long add(TurnInput.QueuedSubmission submitted) {
        entries.put(++lastNumber, submitted);
        return lastNumber;
    }

    /** Removes the submission with this number, and returns who waits for its answer. */
    @Nullable
    ReplyTo remove(long number) {
        TurnInput.QueuedSubmission entry = entries.remove(number);
        if (entry == null) {
            return null;
        }
        free(entry.bytes());
        return entry.replyTo();
    }

    /** What the submission with this number puts into a node. */
    byte @Nullable [] data(long number) {
        TurnInput.QueuedSubmission entry = entries.get(number);
        Request request = entry == null ? null : entry.submission().request();
        if (request instanceof Request.SetData r) {
            return r.data();
        }
        return request instanceof Request.Create r ? r.data() : null;
    }

    /** All that wait, in order of numbers. */
    void forEach(BiConsumer<Long, Submission> action) {
        entries.forEach((number, entry) -> action.accept(number, entry.submission()));
    }

    /** Notes that one submission counted by the inbox is finished. */
    void free(int bytes) {
        releasedCount++;
        releasedBytes += bytes;
    }

    /** None of them will be answered. */
    void clear() {
        lost += entries.size();
        entries.values().forEach(e -> free(e.bytes()));
        entries.clear();
    }

    /** How many were given up since the start. */
    long lost() {
        return lost;
    }

    /** Makes room in the inbox for as many as have left since the last call. */
    void release() {
        if (releasedCount > 0) {
            inbox.release(releasedCount, releasedBytes);
            releasedCount = 0;
            releasedBytes = 0;
        }
    }
}
