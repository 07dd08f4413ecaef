package io.latchkey.client.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.FencingToken;
import io.latchkey.client.LossReason;
import io.latchkey.client.testing.LogCapture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LossLoggerTest {
    @Test
    void losses_are_logged_by_name_up_to_a_limit_per_minute() {
        LossLogger losses = new LossLogger();
        try (LogCapture log = new LogCapture(LossLogger.class)) {
            losses.log(new FencingToken("closed", 1), LossReason.CLIENT_CLOSED, 0);
            for (int i = 0; i < 1_000; i++) {
                losses.log(new FencingToken("orders/" + i, 7), LossReason.SESSION_EXPIRED, i);
            }
            losses.log(new FencingToken("later", 8), LossReason.MAX_HOLD, TimeUnit.MINUTES.toNanos(1));
            assertThat(log.messages())
                    .hasSize(LossLogger.LINES_PER_WINDOW + 1)
                    .startsWith("lock orders/0 was lost (SESSION_EXPIRED), fencing token 7")
                    .endsWith("lock later was lost (MAX_HOLD), fencing token 8");
        }
    }
}
