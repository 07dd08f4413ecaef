package io.latchkey.testing.faults.check;

import io.latchkey.testing.faults.history.Operation;
import io.latchkey.testing.faults.history.Outcome;
import io.latchkey.testing.faults.history.Read;
import io.latchkey.testing.faults.history.Write;
import io.latchkey.zab.sim.Results;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks that each operation has a position in the commit order at which its response is correct, and that this
 * position does not precede that of any operation that completed before it started. Across all clients, this is
 * linearizability; within one session, it is sequential consistency.
 *
 * <p>A write's position is its zxid. Reads and rejected writes take the earliest possible position, which constrains
 * later operations least.
 */
final class OrderCheck {
    private final CommitOrder order;
    private final CheckResult result;

    /** For each time at which an operation completed, the highest position so far. */
    private final NavigableMap<Long, Long> completed = new TreeMap<>();

    private OrderCheck(CommitOrder order, CheckResult result) {
        this.order = order;
        this.result = result;
        completed.put(Long.MIN_VALUE, order.firstZxid());
    }

    /** Checks the writes and synced reads of all clients together. */
    static void linearizability(List<Operation> operations, CommitOrder order, CheckResult result) {
        List<Operation> checked = operations.stream()
                .filter(operation -> !(operation instanceof Read read) || read.synced())
                .toList();
        new OrderCheck(order, result).check(checked);
        result.verified("writes", count(checked, Write.class, Outcome.OK));
        result.verified("conflicts", count(checked, Write.class, Outcome.CONFLICT), 0);
        result.verified("writes of unknown outcome", count(checked, Write.class, Outcome.UNKNOWN), 0);
        result.verified("synced reads", count(checked, Read.class, Outcome.OK));
    }

    /** Checks each session separately, including its default reads. */
    static void sessionOrder(List<Operation> operations, CommitOrder order, CheckResult result) {
        Map<String, List<Operation>> sessions = operations.stream().collect(Collectors.groupingBy(Operation::session));
        sessions.values().forEach(session -> new OrderCheck(order, result).check(session));
        result.verified("reads", count(operations, Read.class, Outcome.OK));
        result.verified("sessions", sessions.size(), 1);
    }

    private static long count(List<Operation> operations, Class<? extends Operation> type, Outcome outcome) {
        return operations.stream()
                .filter(operation -> type.isInstance(operation) && operation.outcome() == outcome)
                .count();
    }

    private void check(List<Operation> operations) {
        for (Operation operation : operations.stream()
                .sorted(Comparator.comparingLong(Operation::end))
                .toList()) {
            long floor = Objects.requireNonNull(completed.lowerEntry(operation.start()))
                    .getValue();
            long position = floor;
            if (operation.outcome() == Outcome.UNEXPECTED) {
                violation(operation, "failed with the unexpected error " + operation.error());
            } else {
                position = switch (operation) {
                    case Write write -> positionOf(write, floor);
                    case Read read -> read.outcome() == Outcome.OK ? positionOf(read, floor) : floor;
                };
            }
            completed.put(
                    operation.end(), Math.max(position, completed.lastEntry().getValue()));
        }
    }

    /** @param floor the highest position of the operations that completed before this one started */
    private long positionOf(Read read, long floor) {
        long position = Math.max(floor, read.zxid());
        if (order.holds(read.register(), position, read.version(), read.value())) {
            return position;
        }
        String returned = "returned value " + read.value() + " (version " + read.version() + ")";
        if (order.holds(read.register(), read.zxid(), read.version(), read.value())) {
            violation(
                    read,
                    returned + ", but version " + order.versionAt(read.register(), floor)
                            + " was committed before the read started");
        } else {
            violation(read, returned + ", which is not in the commit order");
        }
        return floor;
    }

    private long positionOf(Write write, long floor) {
        CommitOrder.Commit commit = order.commitOf(write);
        if (commit == null) {
            if (write.outcome() == Outcome.OK) {
                violation(write, "was acknowledged, but is not in the commit order");
            }
            return write.outcome() == Outcome.CONFLICT ? positionOfConflict(write, floor) : floor;
        }
        String committed = "was committed at " + CommitOrder.hex(commit.zxid());
        if (write.outcome() == Outcome.CONFLICT) {
            violation(write, "was rejected, but " + committed);
        } else if (commit.zxid() <= floor) {
            violation(write, committed + ", but " + CommitOrder.hex(floor) + " was visible before it started");
        } else if (!commit.result().equals(Results.updated(order.versionAt(write.register(), commit.zxid())))) {
            violation(write, committed + ", where its condition (version " + write.expectedVersion() + ") is false");
        } else if (write.outcome() == Outcome.OK) {
            if (commit.zxid() == write.zxid() && commit.result().equals(Results.updated(write.version()))) {
                return commit.zxid();
            }
            violation(
                    write,
                    "returned version " + write.version() + " at " + CommitOrder.hex(write.zxid()) + ", but "
                            + committed + " as " + commit.result());
        }
        return floor; // A write of unknown outcome may commit after its client has received the error.
    }

    private long positionOfConflict(Write write, long floor) {
        boolean conditional = write.expectedVersion() != Write.ANY_VERSION;
        if (conditional && order.versionAt(write.register(), floor) != write.expectedVersion()) {
            return floor;
        }
        Long change = order.nextChange(write.register(), floor);
        if (!conditional || change == null) {
            violation(write, "was rejected, but its condition (version " + write.expectedVersion() + ") is true");
            return floor;
        }
        return change;
    }

    private void violation(Operation operation, String problem) {
        result.violation(operation.end(), operation + " " + problem);
    }
}
