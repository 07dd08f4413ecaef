package io.latchkey.testing.faults.check;

import io.latchkey.client.testing.HoldHistory;
import io.latchkey.testing.faults.history.LockHold;
import java.util.List;
import java.util.stream.Collectors;

/** Checks that the leases on each lock never overlap, and that their fencing tokens increase. */
public final class LockCheck {
    private LockCheck() {}

    public static void check(List<LockHold> holds, CheckResult exclusion, CheckResult tokens) {
        holds.stream().collect(Collectors.groupingBy(LockHold::lock)).forEach((lock, ofLock) -> {
            HoldHistory history = new HoldHistory(1);
            // One nanosecond is added because an interval includes its end, even if it has no length.
            ofLock.forEach(hold -> history.add(hold.start(), hold.end() + 1, 1, hold.token()));
            for (HoldHistory.Hold hold : history.overlapping()) {
                exclusion.violation(hold.from(), granted(lock, hold) + " while another lease was valid");
            }
            for (HoldHistory.Hold hold : history.withStaleToken()) {
                tokens.violation(hold.from(), granted(lock, hold) + ", which does not exceed an earlier one");
            }
        });
        exclusion.verified("leases", holds.size());
        exclusion.verified("of them lost", holds.stream().filter(LockHold::lost).count(), 0);
        tokens.verified("fencing tokens", holds.size());
    }

    private static String granted(String lock, HoldHistory.Hold hold) {
        return "lock '" + lock + "' was granted with fencing token " + CommitOrder.hex(hold.token());
    }
}
