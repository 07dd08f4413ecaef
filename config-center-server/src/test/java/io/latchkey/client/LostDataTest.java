package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.server.zk.LockTestServer;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers that restart without their data, or from an older backup. */
@Tag("e2e")
class LostDataTest {
    @Test
    void client_reports_its_lease_lost_and_reacquires_after_server_data_loss() throws Exception {
        try (LockTestServer after = new LockTestServer();
                ClientTestBed bench = new ClientTestBed(new LockTestServer(), false)) {
            for (int i = 0; i < 10; i++) {
                bench.direct().lock("more/" + i).acquire();
            }
            LockClient client = bench.behindProxy(Duration.ofSeconds(2));
            LockLease lost = client.lock("door").acquire();
            assertThat(lost.token().zxid()).isGreaterThan(after.zxid());

            bench.proxy.routeTo(after);
            bench.proxy.cut();
            assertThat(get(lost.lost())).isEqualTo(LossReason.SESSION_EXPIRED);
            LockLease reacquired = client.lock("door").acquire();
            assertThat(after.children("/locks/door")).hasSize(1);
            get(reacquired.releaseAsync());
        }
    }
}
