package io.latchkey.client.internal.lock;

import io.latchkey.protocol.HeldLocksMarker;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The holds that each thread acquired most recently with a blocking call. Used for {@link HeldLocksMarker}. Thread-safe. */
final class RecentHolds {
    /** Weak, so that a pooled thread does not retain a closed client. */
    private final ThreadLocal<Deque<WeakReference<HeldLock>>> recent = ThreadLocal.withInitial(ArrayDeque::new);

    void add(HeldLock hold) {
        Deque<WeakReference<HeldLock>> mine = recent.get();
        mine.removeIf(reference -> {
            HeldLock earlier = reference.get();
            return earlier == null || !earlier.isValid();
        });
        if (mine.size() == HeldLocksMarker.ENTRIES_MAX) {
            mine.removeFirst();
        }
        mine.addLast(new WeakReference<>(hold));
    }

    /** Returns the creation zxids of the holds that the current thread cannot release while it is blocked. */
    List<Long> ownedBy(AcquisitionSite waiting) {
        List<Long> czxids = new ArrayList<>();
        for (WeakReference<HeldLock> reference : recent.get()) {
            HeldLock hold = reference.get();
            if (hold != null && hold.isValid() && hold.isOwnedBy(waiting) && !czxids.contains(hold.czxid)) {
                czxids.add(hold.czxid);
            }
        }
        return czxids;
    }
}
