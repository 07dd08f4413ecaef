package io.latchkey.zab.runtime.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.runtime.engine.FaultyStorage;
import io.latchkey.zab.runtime.engine.SingleServer;
import io.latchkey.zab.storage.DiskSpace;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests the low disk space threshold. */
class DiskGaugeTest {
    private static final long MIN = 1_000;

    private final FaultyStorage storage = new FaultyStorage();

    private boolean lowWith(DiskGauge gauge, long freeBytes) throws IOException {
        storage.space = new DiskSpace(freeBytes, MIN);
        gauge.measure();
        assertThat(gauge.status().freeBytes()).isEqualTo(freeBytes);
        return gauge.status().low();
    }

    @Test
    void low_space_is_set_below_the_limit_and_cleared_25_percent_above_it() throws IOException {
        DiskGauge gauge = new DiskGauge(storage);
        assertThat(gauge.status()).isEqualTo(DiskStatus.UNKNOWN);
        assertThat(lowWith(gauge, 1_000)).isFalse();
        assertThat(lowWith(gauge, 999)).isTrue();
        assertThat(lowWith(gauge, 1_000)).isTrue();
        assertThat(lowWith(gauge, 1_249)).isTrue();
        assertThat(lowWith(gauge, 1_250)).isFalse();
        assertThat(lowWith(gauge, 1_249)).isFalse();
    }

    @Test
    void space_is_never_low_without_a_limit() throws IOException {
        DiskGauge gauge = new DiskGauge(storage);
        storage.space = new DiskSpace(0, 0);
        gauge.measure();
        assertThat(gauge.status().low()).isFalse();
    }

    @Test
    void server_measures_disk_space_at_startup_and_periodically() throws Exception {
        storage.space = new DiskSpace(500, MIN);
        try (SingleServer single = new SingleServer(SingleServer.CONFIG, storage).start()) {
            single.tick(1);
            awaitLow(single, true);
            storage.space = new DiskSpace(5_000, MIN);
            awaitLow(single, false);
            storage.space = new DiskSpace(100, MIN);
            awaitLow(single, true);
        }
    }

    private static void awaitLow(SingleServer single, boolean low) {
        Waiting.until(() -> {
            single.tick(1);
            return single.server.status().disk().low() == low;
        });
    }
}
