package io.latchkey.testing.faults.check;

import io.latchkey.testing.faults.history.Layout;
import io.latchkey.testing.faults.history.Outcome;
import io.latchkey.testing.faults.history.Replica;
import io.latchkey.testing.faults.history.Write;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks the final contents of the servers. */
final class ReplicaCheck {
    private ReplicaCheck() {}

    /** Checks that every acknowledged write is on every replica. */
    static void durability(List<Write> writes, List<Replica> replicas, CheckResult result) {
        List<Write> acknowledged =
                writes.stream().filter(write -> write.outcome() == Outcome.OK).toList();
        for (Write write : acknowledged) {
            List<Integer> missing = replicas.stream()
                    .filter(replica -> !replica.znodes().containsKey(Layout.marker(write.value())))
                    .map(Replica::server)
                    .toList();
            if (!missing.isEmpty()) {
                result.violation(write.end(), write + " was acknowledged, but is missing on servers " + missing);
            }
        }
        result.verified("acknowledged writes", acknowledged.size());
    }

    /**
     * Checks that all replicas are equal, and that the first one is the result of the committed writes.
     *
     * @param order the commit order of the first replica
     * @param end the time at which violations are reported
     */
    static void equality(List<Replica> replicas, int servers, CommitOrder order, long end, CheckResult result) {
        Replica first = replicas.getFirst();
        for (Replica other : replicas.subList(1, replicas.size())) {
            Stream.concat(first.znodes().keySet().stream(), other.znodes().keySet().stream())
                    .filter(path -> !Objects.equals(
                            first.znodes().get(path), other.znodes().get(path)))
                    .findFirst()
                    .ifPresent(path -> result.violation(end, describe(first, path) + ", but " + describe(other, path)));
        }
        for (int register = 0; register < Layout.REGISTERS; register++) {
            String path = Layout.register(register);
            Replica.Znode znode = first.znodes().get(path);
            if (znode == null || !order.holds(register, Long.MAX_VALUE, znode.version(), znode.value())) {
                result.violation(end, describe(first, path) + ", which is not the result of the committed writes");
            }
        }
        if (Objects.requireNonNull(first.znodes().get(Layout.MARKERS)).children() != order.size()) {
            result.violation(end, describe(first, Layout.MARKERS) + ", but " + order.size() + " writes were committed");
        }
        result.verified("replicas", replicas.size(), servers);
        result.verified("znodes each", first.znodes().size());
    }

    private static String describe(Replica replica, String path) {
        return path + " on server " + replica.server() + " is "
                + Objects.toString(replica.znodes().get(path), "missing");
    }
}
