package io.latchkey.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authz.RequestAttribution;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failed sign-ins in the audit log. Unauthenticated clients can cause any number of them. */
class AuditEventRecorderTest {
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1_000); // the clock may overflow
    private final AuditEventRecorder audit = new AuditEventRecorder(nanos::get);

    /** Returns the records that are written in this time, draining once a minute. */
    private List<AuditEventRecorder.FailedSignIns> written(long minutes, Runnable attack) {
        List<AuditEventRecorder.FailedSignIns> written = new ArrayList<>();
        for (long i = 0; i < minutes; i++) {
            attack.run();
            nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
            AuditEventRecorder.FailedSignIns due = audit.drainDue();
            if (due.count() > 0) {
                written.add(due);
            }
        }
        return written;
    }

    @Test
    void failed_sign_ins_are_recorded_within_a_minute_with_user_and_address() {
        List<AuditEventRecorder.FailedSignIns> written = written(1, () -> {
            audit.recordFailedSignIn("ann", true, "192.0.2.7", "http");
            audit.recordFailedSignIn("ann", true, "192.0.2.7", "http");
        });
        assertThat(written).hasSize(1);
        assertThat(written.get(0).count()).isEqualTo(2);
        assertThat(written.get(0).sources()).isEqualTo(new RequestAttribution("ann", "192.0.2.7", "http"));
        assertThat(audit.drainDue().count()).isZero();
    }

    @Test
    @Tag("access-40")
    @Tag("e2e")
    void sustained_attack_is_aggregated_into_few_records_with_users_and_addresses() {
        AtomicLong number = new AtomicLong();
        long minutes = TimeUnit.DAYS.toMinutes(3);
        long attempts = 1_000_000;
        long invented = attempts / minutes; // in addition to the attempts for ann
        List<AuditEventRecorder.FailedSignIns> written = written(minutes, () -> {
            for (int i = 0; i < invented; i++) {
                long one = number.incrementAndGet();
                audit.recordFailedSignIn("invented" + one, false, "198.51." + one % 200 + "." + one % 256, "http");
            }
            for (int i = 0; i < 5; i++) {
                audit.recordFailedSignIn("ann", true, "192.0.2.7", "client port");
            }
        });
        assertThat(written).hasSizeBetween(5, 20);
        assertThat(written).allSatisfy(record -> {
            assertThat(record.sources().principal()).startsWith("ann, invented").endsWith(" and others");
            assertThat(record.sources().entryPoint()).isEqualTo("http, client port");
            assertThat(record.names().size()).isLessThanOrEqualTo(AuditEventRecorder.FailedSignIns.Tally.KEPT_MAX);
            assertThat(record.addresses().size()).isLessThanOrEqualTo(AuditEventRecorder.FailedSignIns.Tally.KEPT_MAX);
        });
        AuditEventRecorder.FailedSignIns longest = written.get(written.size() - 1);
        assertThat(longest.sources().address()).contains("192.0.2.7");
        assertThat(written.stream()
                        .mapToLong(AuditEventRecorder.FailedSignIns::count)
                        .sum())
                .as("only the pending failures are not yet recorded")
                .isGreaterThan(attempts * 9 / 10);
    }
}
