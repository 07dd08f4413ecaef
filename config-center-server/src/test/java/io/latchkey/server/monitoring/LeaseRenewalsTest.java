package io.latchkey.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.delivery.DeliveryGossip;
import io.latchkey.server.delivery.DeliveryTable;
import org.junit.jupiter.api.Test;

class LeaseRenewalsTest {
    private static final int TTL_MS = 10_000;

    private long nowMs = 1_000;
    private final LeaseRenewals here = new LeaseRenewals(() -> nowMs);

    private PresenceGossip gossip(LeaseRenewals renewals) {
        return new PresenceGossip(
                new DeliveryGossip(new DeliveryTable(() -> nowMs)),
                PresenceType.LEASES,
                renewals.remote(),
                renewals::local,
                () -> 0);
    }

    @Test
    void latest_renewal_wins_whichever_server_receives_it() {
        LeaseRenewals there = new LeaseRenewals(() -> nowMs);
        here.renewed(1, "first", TTL_MS);
        nowMs++;
        there.renewed(1, "second", TTL_MS);
        PresenceGossip receiver = gossip(here);

        gossip(there).pendingMessages(1, 1).forEach(message -> receiver.onMessage(2, message));

        assertThat(here.latest(1)).isEqualTo(new LeaseRenewals.Renewal("second", nowMs));
    }

    @Test
    void a_full_table_accepts_a_new_lease_once_others_expire() {
        for (int session = 0; session <= LeaseRenewals.LEASES_MAX; session++) {
            here.renewed(session, "host", TTL_MS);
        }
        assertThat(here.local()).hasSize(LeaseRenewals.LEASES_MAX);

        nowMs += TTL_MS + 1;
        here.renewed(-1, "host", TTL_MS);

        assertThat(here.local()).containsOnlyKeys(-1L);
    }
}
