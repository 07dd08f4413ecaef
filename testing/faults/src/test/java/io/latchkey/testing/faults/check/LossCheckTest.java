package io.latchkey.testing.faults.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.faults.history.HolderKind;
import io.latchkey.testing.faults.history.LockHold;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LossCheckTest {
    private final List<LockHold> holds = new ArrayList<>();

    private void add(String lock, long token, long startMs, long endMs, boolean lost) {
        holds.add(new LockHold(
                "client-" + token,
                lock,
                token,
                TimeUnit.MILLISECONDS.toNanos(startMs),
                TimeUnit.MILLISECONDS.toNanos(endMs),
                lost));
    }

    /** Each loss is followed by the next grant, except the last. */
    private void addLosses(HolderKind kind, int count) {
        for (int i = 1; i <= count; i++) {
            add(kind.lock(9), i, i * 1_000L, i * 1_000L + 900, true);
        }
    }

    @ParameterizedTest
    @EnumSource
    void grant_before_an_acknowledged_renewal_has_run_out_is_a_violation(HolderKind kind) {
        add(kind.lock(0), 1, 0, 12_000, true);
        add(kind.lock(0), 2, 8_400, 8_500, false);

        CheckResult result = LossCheck.check(holds);
        assertThat(result.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(result.evidence()).contains(", 1 " + kind);
        assertThat(result.violations())
                .singleElement()
                .extracting(Violation::message)
                .isEqualTo(
                        "lock '" + kind.lock(0)
                                + "' was granted to client-2 3.600 s before the deadline of the lease of client-1 with fencing token 0x1");
    }

    @Test
    void early_grant_is_found_if_the_direct_successor_learned_of_its_grant_late() {
        add("lock", 1, 0, 1_000, true);
        add("lock", 2, 1_100, 1_200, false);
        add("lock", 3, 900, 950, false);
        assertThat(LossCheck.check(holds).violations())
                .extracting(Violation::time)
                .containsExactly(TimeUnit.MILLISECONDS.toNanos(900));
    }

    @Test
    void grant_at_the_deadline_or_of_another_lock_is_allowed() {
        add("lock", 1, 0, 1_000, true);
        add("other", 2, 500, 600, false);
        add("lock", 3, 1_000, 1_100, false);
        assertThat(LossCheck.check(holds).violations()).isEmpty();
    }

    @Test
    void valid_verdict_requires_losses_with_a_successor_from_both_kinds_of_silent_holder() {
        addLosses(HolderKind.SILENT_HTTP, 20);
        add(HolderKind.SILENT.lock(0), 1, 0, 1_000, true);
        assertThat(LossCheck.check(holds).verdict()).isEqualTo(Verdict.UNKNOWN);

        addLosses(HolderKind.SILENT, 2);
        CheckResult result = LossCheck.check(holds);
        assertThat(result.verdict()).isEqualTo(Verdict.VALID);
        assertThat(result.evidence()).isEqualTo("20 lost leases, 0 busy, 0 idle, 1 silent, 0 HTTP, 19 silent HTTP");
    }
}
