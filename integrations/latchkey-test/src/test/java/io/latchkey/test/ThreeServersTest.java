package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LeaderElection;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests an in-process cluster of three servers with leader crashes. */
class ThreeServersTest {
    @RegisterExtension
    static final LatchkeyExtension LATCHKEY = LatchkeyExtension.builder()
            .server(s -> s.servers(3).clientTimeout(Waiting.SESSION))
            .build();

    @Test
    void lock_survives_a_leader_crash(LockClient alice) throws Exception {
        LatchkeyServer server = LATCHKEY.server();
        LockLease lease = alice.lock("orders").acquire();
        int killed = server.killLeader();
        Waiting.get(lease.verify());
        assertThat(lease.isValid()).isTrue();
        assertThat(server.awaitLeader()).isNotEqualTo(killed);
        assertThat(server.running()).isFalse();
        server.start();
        assertThat(server.running()).isTrue();
    }

    @Test
    void locks_are_unavailable_without_a_quorum(LatchkeyServer server, LockClient alice) throws Exception {
        server.killLeader();
        server.killLeader();
        assertThatThrownBy(() -> alice.lock("nobody").tryAcquire(Duration.ofMillis(500)))
                .isInstanceOf(LockUnavailableException.class);
        server.start();
        alice.lock("nobody").acquire().close();
    }

    /** This is an election between clients, not between servers. */
    @Test
    void next_candidate_is_elected_when_the_leaders_session_expires(
            LatchkeyServer server, LockClient one, LockClient two) throws Exception {
        try (LeaderElection first = one.election("job");
                LeaderElection second = two.election("job")) {
            Leadership before = Waiting.get(first.campaign());
            CompletableFuture<Leadership> next = second.campaign().toCompletableFuture();
            server.expireSession(one);
            Leadership after = Waiting.get(next);
            assertThat(before.isValid()).isFalse();
            assertThat(after.epoch()).isGreaterThan(before.epoch());
        }
    }

    @Test
    void published_value_survives_a_leader_crash(LatchkeyServer server, ConfigClient config) throws Exception {
        Waiting.get(config.publish("orders/pool.max", "30"));
        server.killLeader();
        try (ConfigView view = config.view("orders").ready(Waiting.DEADLINE)) {
            assertThat(view.getInt("pool.max", 0)).isEqualTo(30);
        }
    }
}
