package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.ShiftedClock;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client with a stop time keeps its locks from other clients for that long after it has lost them. */
class StopTimeTest {
    private static final Duration TIME = Duration.ofSeconds(30);

    private static ClientTestBed bed;

    private final ShiftedClock clock = new ShiftedClock();

    @BeforeAll
    static void start(@TempDir Path dir) {
        bed = new ClientTestBed(dir);
    }

    @AfterAll
    static void stop() {
        bed.close();
    }

    private LockClient connect(Duration sessionTimeout, Duration stopTime) throws Exception {
        return get(LockClient.connectAsync(
                bed.options(bed.server.address(), sessionTimeout).clock(clock).build(), stopTime));
    }

    @Test
    void lost_lock_stays_unavailable_although_its_client_reconnects() throws Exception {
        try (LockClient client = connect(TIME, TIME)) {
            assertThat(client.sessionTimeout()).contains(TIME);
            assertThat(client.stopTime()).contains(TIME);
            LockLease lease = client.lock("job").acquire();
            clock.jump(TIME);
            assertThat(get(lease.lost())).isEqualTo(LossReason.SESSION_EXPIRED);
            lease.close();

            assertThat(client.lock("job").throughOutages().tryAcquire()).isEmpty();
        }
    }

    @Test
    void maximum_session_timeout_shortens_the_stop_time_to_what_is_left_after_the_deadline() throws Exception {
        try (LockClient client = connect(Duration.ofHours(1), Duration.ofDays(1_000))) {
            long maximumMillis = client.sessionTimeout().orElseThrow().toMillis();
            assertThat(client.stopTime()).contains(Duration.ofMillis(maximumMillis / 6 - 1_000));
        }
    }

    @Test
    void multi_lock_that_loses_one_lock_keeps_the_others_until_it_is_closed() throws Exception {
        try (LockClient client = connect(TIME, TIME)) {
            MultiLease both = client.all("stock", "invoice").acquire();
            bed.zooKeeper().delete(both.guard("stock").path(), -1);
            assertThat(get(both.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
            assertThat(client.lock("invoice").tryAcquire()).isEmpty();

            both.close();
            assertThat(client.lock("invoice").tryAcquire())
                    .as("the other lock is released without waiting for the stop time")
                    .isPresent();
        }
    }
}
