package io.latchkey.testing.faults.check;

import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.HolderKind;
import io.latchkey.testing.faults.history.LockHold;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks "loss is reported first": no later holder is granted a lock before the deadline of a lost lease. */
public final class LossCheck {
    private LossCheck() {}

    /** A lost lease counts as verified only if the history contains a later holder of its lock. */
    public static CheckResult check(List<LockHold> holds) {
        CheckResult result = new CheckResult("loss comes first");
        Map<HolderKind, Integer> verified = new EnumMap<>(HolderKind.class);
        holds.stream()
                .collect(Collectors.groupingBy(LockHold::lock))
                .forEach(
                        (lock, ofLock) -> verified.merge(HolderKind.of(lock), checkLock(ofLock, result), Integer::sum));
        result.verified(
                "lost leases",
                verified.values().stream().mapToInt(Integer::intValue).sum());
        for (HolderKind kind : HolderKind.values()) {
            // The other kinds lose a lease only if a fault happens to affect them.
            boolean alwaysLoses = kind == HolderKind.SILENT || kind == HolderKind.SILENT_HTTP;
            result.verified(kind.toString(), verified.getOrDefault(kind, 0), alwaysLoses ? 1 : 0);
        }
        return result;
    }

    /** Returns the number of lost leases that were verified. */
    private static int checkLock(List<LockHold> holds, CheckResult result) {
        int verified = 0;
        LockHold earliestSuccessor = null;
        for (LockHold hold : holds.stream()
                .sorted(Comparator.comparingLong(LockHold::token).reversed())
                .toList()) {
            if (hold.lost() && earliestSuccessor != null) {
                verified++;
                if (earliestSuccessor.start() < hold.end()) {
                    result.violation(earliestSuccessor.start(), describe(hold, earliestSuccessor));
                }
            }
            if (earliestSuccessor == null || hold.start() < earliestSuccessor.start()) {
                earliestSuccessor = hold;
            }
        }
        return verified;
    }

    private static String describe(LockHold lost, LockHold successor) {
        return "lock '" + lost.lock() + "' was granted to " + successor.client() + " "
                + History.format(lost.end() - successor.start()) + " before the deadline of the lease of "
                + lost.client() + " with fencing token " + CommitOrder.hex(lost.token());
    }
}
