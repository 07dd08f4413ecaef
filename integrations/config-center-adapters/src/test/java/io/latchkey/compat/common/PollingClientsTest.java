package io.latchkey.compat.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.zab.tree.DataTree;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Clients that use a new name for each request cannot exhaust the memory. */
class PollingClientsTest {
    private static final int CLIENTS = 50_000;

    private final DeliveryTable deliveries = new DeliveryTable(() -> 1);
    private final PollingClients polling =
            new PollingClients(deliveries, new MemoryLedger(new MemoryBudget(128 << 20)).watches, () -> 1);

    private static ConfigSubscriber client(int number) {
        return new ConfigSubscriber(number, 0, "shop", "", "app-" + number, "one", "127.0.0.1", Map.of());
    }

    @Test
    void new_clients_are_not_tracked_beyond_the_limit_but_existing_ones_are() {
        for (int i = 0; i <= CLIENTS; i++) {
            polling.acknowledge(client(i), 1);
        }
        assertThat(deliveries.of(DataTree.empty(), "shop")).hasSizeBetween(1_000, CLIENTS / 2);
        polling.acknowledge(client(0), 7);
        assertThat(deliveries.of(DataTree.empty(), "shop"))
                .anyMatch(entry -> entry.receipt().zxid() == 7);
    }
}
