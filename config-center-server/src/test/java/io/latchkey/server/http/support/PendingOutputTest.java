package io.latchkey.server.http.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.FanOutScheduler;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingOutputTest {
    private static final int MB = 1 << 20;

    /** Has 4 MB for responses. */
    private final MemoryLedger ledger = new MemoryLedger(new MemoryBudget(64 * MB));

    private final PendingOutput output = new PendingOutput(ledger, new FanOutScheduler(() -> 0, Runnable::run));

    private static Buffer megabyte(char content) {
        return Buffer.buffer(String.valueOf(content).repeat(MB));
    }

    @Test
    void equal_payloads_are_stored_and_charged_once() {
        List<PendingOutput.Payload> references = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            references.add(output.retain(megabyte('a'), false));
        }

        assertThat(references).containsOnly(references.get(0));
        assertThat(ledger.responses.used()).isEqualTo(MB);
        references.forEach(output::release);
        assertThat(ledger.responses.used()).isZero();
    }

    @Test
    void buffer_for_many_clients_is_compared_once_while_its_payload_is_pending() {
        PendingOutput.Payload first = output.retain(megabyte('a'), false);
        Buffer shared = megabyte('a');
        assertThat(output.retain(shared, false)).isSameAs(first);

        shared.setByte(0, (byte) 'b'); // Only a second comparison would notice.
        assertThat(output.retain(shared, false)).isSameAs(first);

        List.of(first, first, first).forEach(output::release);
        assertThat(output.retain(shared, false)).isNotSameAs(first);
        assertThat(ledger.responses.used()).isEqualTo(MB);
    }

    @Test
    void at_the_limit_only_shared_and_urgent_payloads_are_accepted() {
        for (char content = 'a'; content <= 'd'; content++) {
            assertThat(output.retain(megabyte(content), false)).isNotNull();
        }

        assertThat(output.retain(megabyte('e'), false)).isNull();
        assertThat(output.retain(megabyte('a'), false)).isNotNull();
        assertThat(output.retain(megabyte('e'), true)).isNotNull();
        assertThat(ledger.responses.rejections()).isEqualTo(1);
    }
}
