package io.latchkey.cli.kubernetes;

import java.util.List;

/** The next action of a reconciliation. */
sealed interface Step {
    record Done() implements Step {}

    /** No action is safe now. */
    record Wait(String reason) implements Step {}

    record Evict(Pod pod) implements Step {}

    record TransferLeadership(int from) implements Step {}

    /** Applies only if the membership still has this version. */
    record SetMembers(int version, List<Integer> ids) implements Step {}
}
