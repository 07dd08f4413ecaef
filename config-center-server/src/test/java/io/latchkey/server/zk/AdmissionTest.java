package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AdmissionTest {
    private final AtomicLong nanos = new AtomicLong(-5);

    private int admitted(ConnectionLimiter admission, int tries) {
        int admitted = 0;
        for (int i = 0; i < tries; i++) {
            if (admission.admit("10.0.0.1") == null) {
                admission.onHalfOpenEnded();
                admitted++;
            }
        }
        return admitted;
    }

    @Test
    void new_connections_are_rate_limited_with_a_burst_of_one_second() {
        ConnectionLimiter admission = new ConnectionLimiter(Integer.MAX_VALUE, 0, 10, 100, nanos::get);
        assertThat(admitted(admission, 500)).isEqualTo(100);
        nanos.addAndGet(500_000_000);
        assertThat(admitted(admission, 500)).isEqualTo(50);
        nanos.addAndGet(60_000_000_000L);
        assertThat(admitted(admission, 500))
                .as("the burst is limited to one second of admissions")
                .isEqualTo(100);
        assertThat(admission.rejected()).isEqualTo(400 + 450 + 400);
    }

    @Test
    void connections_per_address_are_limited_with_zookeepers_message() {
        ConnectionLimiter admission = new ConnectionLimiter(Integer.MAX_VALUE, 2, 10, 0, nanos::get);
        assertThat(admitted(admission, 2)).isEqualTo(2);
        assertThat(admission.admit("10.0.0.1")).startsWith("Too many connections from 10.0.0.1 - max is 2");
        assertThat(admission.admit("10.0.0.2")).isNull();
    }

    @Test
    void total_connections_are_limited_by_heap_capacity() {
        ConnectionLimiter admission = new ConnectionLimiter(3, 0, 10, 0, nanos::get);
        assertThat(admitted(admission, 5)).isEqualTo(3);
        assertThat(admission.admit("10.0.0.9")).contains("heap", "max is 3").contains("jvm.options");
        admission.onClosed("10.0.0.1");
        assertThat(admission.admit("10.0.0.9")).isNull();
    }

    @Test
    void all_connections_are_admitted_without_limits() {
        assertThat(admitted(new ConnectionLimiter(Integer.MAX_VALUE, 0, 10, 0, nanos::get), 5_000))
                .isEqualTo(5_000);
    }
}
