package io.latchkey.testing.delivery;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/** Runs {@link DeliveryStatusIT} with more steps. {@code -Dtruth.steps} sets their number. */
@Tag("long")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class LongDeliveryStatusIT extends DeliveryStatusIT {
    @Override
    int steps() {
        return Integer.getInteger("truth.steps", 600);
    }
}
