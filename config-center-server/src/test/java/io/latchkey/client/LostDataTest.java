package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.server.zk.BenchNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Servers that come back without their data, or with an older backup of it. */
class LostDataTest {
    @Test
    void a_client_says_what_is_lost_and_starts_over() throws Exception {
        try (BenchNode after = new BenchNode();
                ClientTestBed bench = new ClientTestBed(new BenchNode(), false)) {
            for (int i = 0; i < 10; i++) {
                bench.direct().lock("more/" + i).acquire();
            }
            LockClient client = bench.behindProxy(Duration.ofSeconds(2));
            LockLease lost = client.lock("door").acquire();
            assertThat(lost.token().zxid()).isGreaterThan(after.zxid());

            bench.proxy.leadTo(after);
            bench.proxy.cut();
            assertThat(get(lost.lost())).isEqualTo(LossReason.SESSION_EXPIRED);
            LockLease anew = client.lock("door").acquire();
            assertThat(after.children("/locks/door")).hasSize(1);
            get(anew.releaseAsync());
        }
    }
}
