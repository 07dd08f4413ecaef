package io.latchkey.compat.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryGossip;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.zab.tree.DataTree;
import java.util.Map;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** The delivery records of polling clients. */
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

    @Test
    void the_status_follows_the_latest_read_on_any_server() {
        ConfigSubscriber client =
                new ConfigSubscriber(7, ConfigSubscriber.POLLING, "shop", "", "app", "one", "127.0.0.1", Map.of());
        DeliveryTable later = new DeliveryTable(() -> 2);
        PollingClients other =
                new PollingClients(later, new MemoryLedger(new MemoryBudget(128 << 20)).watches, () -> 1);
        DeliveryGossip sender = new DeliveryGossip(deliveries);
        DeliveryGossip receiver = new DeliveryGossip(later);
        Runnable gossip = () -> sender.pendingMessages(2, 1).forEach(piece -> receiver.onMessage(1, piece));
        LongSupplier position =
                () -> later.of(DataTree.empty(), "shop").get(0).receipt().zxid();
        polling.acknowledge(client, 5);
        gossip.run();

        other.touchOrRegister(client, 6);
        assertThat(position.getAsLong()).as("a notification is not a read").isEqualTo(5);

        polling.acknowledge(client, 7);
        gossip.run();
        assertThat(position.getAsLong()).isEqualTo(7);

        receiver.onPeerLost(1);
        other.touchOrRegister(client, 0);
        assertThat(position.getAsLong()).as("the position outlasts its server").isEqualTo(7);
    }
}
