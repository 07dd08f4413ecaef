package io.latchkey.server.zk.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.Reservation;
import io.latchkey.server.delivery.DeliveryTable;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class WatchMemoryTest {
    private final MemoryLedger ledger = new MemoryLedger(new MemoryBudget(16 << 20));
    private final WatchTable table = new WatchTable(
            Integer.MAX_VALUE, Integer.MAX_VALUE, ledger.watches, new DeliveryTable(() -> 0).anonymous());

    private record Watcher(long sessionId) implements WatchingConnection {
        @Override
        public boolean canSeeEvent(EventType type, String path) {
            return true;
        }

        @Override
        public void onEvents(long zxid, Supplier<List<WatchEvent>> events) {
            throw new AssertionError("unexpected change");
        }
    }

    @Test
    void client_that_leaks_watches_is_limited_and_others_can_still_watch() {
        Watcher leaking = new Watcher(1);
        int watches = 0;
        while (table.admissionError("/leak/" + watches, leaking, true) == null) {
            table.addNodeWatch("/leak/" + watches, leaking);
            assertThat(++watches).isLessThan(100_000);
        }

        assertThat(ledger.watches.used()).isBetween(ledger.watches.limit() * 3 / 4, ledger.watches.limit());
        assertThat(ledger.alerts()).anyMatch(warning -> warning.startsWith("watches"));
        assertThat(table.admissionError("/service", new Watcher(2), false)).isNull();

        table.remove("/leak/0", leaking, WatchSelection.ANY);
        table.removeAll(leaking);
        assertThat(ledger.connectionState.used()).isZero();
    }

    @Test
    void lock_waiter_can_watch_after_many_clients_with_few_watches_fill_the_account() {
        int clients = 0;
        while (table.admissionError("/service/" + clients, new Watcher(clients), false) == null) {
            table.addNodeWatch("/service/" + clients, new Watcher(clients));
            assertThat(++clients).isLessThan(100_000);
        }

        assertThat(table.admissionError("/locks/orders/entry-0000000001", new Watcher(-1), true))
                .isNull();
    }

    @Test
    void lock_waiter_can_watch_after_subscriptions_fill_the_account() {
        Reservation subscriptions = ledger.watches.reserve(0);
        while (subscriptions.tryResize(subscriptions.bytes() + 100)) {
            assertThat(subscriptions.bytes()).isLessThan(16 << 20);
        }

        assertThat(table.admissionError("/service", new Watcher(1), false)).isEqualTo(ErrorCode.THROTTLED);
        assertThat(table.admissionError("/locks/orders/entry-0000000001", new Watcher(1), true))
                .isNull();
    }
}
