package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import org.junit.jupiter.api.Test;

class LoopMemoryTest {
    private static final long MIB = 1 << 20;

    private final MemoryLedger ledger = new MemoryLedger(new MemoryBudget(512 * MIB));

    private boolean anIdleLoopAdmits(long bytes) {
        return new LoopMemory(ledger, Runnable::run).tryAdmit(null, bytes);
    }

    @Test
    void only_one_event_loop_at_a_time_overdraws_the_account_with_a_request_above_the_default_limit() {
        assertThat(anIdleLoopAdmits(33 * MIB)).isTrue();
        ledger.requests.charge(33 * MIB);

        assertThat(anIdleLoopAdmits(33 * MIB)).isFalse();
        assertThat(anIdleLoopAdmits(2 * MIB)).isTrue();
    }
}
