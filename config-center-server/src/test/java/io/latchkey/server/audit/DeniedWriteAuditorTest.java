package io.latchkey.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DeniedWriteAuditorTest {
    private final AtomicLong nanos = new AtomicLong();
    private final DeniedWriteAuditor auditor = new DeniedWriteAuditor(nanos::get);

    private void deny(String user, String key) {
        auditor.record(new RequestAttribution(user, "10.0.0.1", "http"), Resource.key("orders", key), "");
    }

    @Test
    void repeated_denial_is_recorded_once_per_hour() {
        for (int hour = 0; hour < 2; hour++) {
            deny("ann", "a");
            deny("ann", "a");
            assertThat(auditor.drain()).hasSize(1);
            nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
        }
    }

    @Test
    void one_identity_does_not_hide_the_denials_of_another() {
        for (int i = 0; i < 1_000; i++) {
            deny("ann", "key" + i);
        }
        assertThat(auditor.drain()).hasSize(DeniedWriteAuditor.PER_IDENTITY_MAX + 1);
        deny("ben", "a");
        assertThat(auditor.drain()).hasSize(1);
    }

    @Test
    void number_and_size_of_the_records_are_bounded() {
        for (int i = 0; i < 1_000; i++) {
            deny("user" + i, "k".repeat(10_000));
        }
        List<JsonObject> records = auditor.drain();
        assertThat(records)
                .hasSize(DeniedWriteAuditor.PER_SERVER_MAX + 1)
                .allMatch(record -> record.encode().length() < 500);
        assertThat(records.get(DeniedWriteAuditor.PER_SERVER_MAX).getString("who"))
                .isEqualTo("server");
    }
}
