package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.SignIn;
import io.latchkey.client.internal.session.ScriptedNetwork.Link;
import io.latchkey.client.session.ConnectString;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.protocol.ProtocolExtension;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The timing of standby connections, on a simulated clock. */
class StandbyFailoverTest {
    private final ScriptedNetwork network = new ScriptedNetwork();
    private final ZkSession session = new ZkSession(
            new SessionConfig(
                    ConnectString.parse("a:1,b:2,c:3"),
                    ScriptedNetwork.TIMEOUT_MS,
                    1_000,
                    RequestedFeatures.EXTENDED,
                    10,
                    null,
                    SignIn.password("orders", "secret")),
            NetworkLoop.over(network),
            () -> network.nowMillis() * 1_000_000);
    private Link primary;
    private Link standby;

    @BeforeEach
    void connectToACrowdedServer() {
        session.start();
        primary = network.awaitNewLink();
        primary.acceptSession();
        primary.reportCrowded(1, 1_000);
        standby = network.awaitNewLink();
    }

    @Test
    void standby_connection_is_used_while_its_renewal_is_in_flight() {
        ServerSession before = session.serverSession();
        standby.acceptStandby(2);
        assertThat(standby.awaitRequest()).isEqualTo(ProtocolExtension.STANDBY_RENEWAL_MS);

        primary.disconnect();
        standby.awaitRequest();
        standby.acceptStandby(2);
        standby.acceptSession();

        assertThat(session.state()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(session.serverSession()).isSameAs(before);
    }

    @Test
    void client_dials_a_third_server_if_the_standby_server_stays_silent() {
        ServerSession before = session.serverSession();
        standby.acceptStandby(2);
        primary.awaitRequest();

        primary.disconnect();
        Link third = network.awaitNewLink();

        assertThat(before.remainingNanos() / 1_000_000).isBetween(1_000L, 1_250L);
        third.acceptSession();
        assertThat(session.state()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(session.serverSession()).isSameAs(before);
    }

    @Test
    void session_survives_if_its_server_freezes_and_the_standby_server_needs_four_seconds() {
        ServerSession before = session.serverSession();
        standby.acceptStandby(2);

        network.refuseNewLinks();
        primary.freeze();
        standby.awaitRequest();
        network.advance(4_000);
        standby.acceptSession();

        assertThat(session.state()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(session.serverSession()).isSameAs(before);
    }

    @Test
    void session_survives_a_queue_that_outlasts_its_timeout() {
        ServerSession before = session.serverSession();
        standby.acceptStandby(2);

        standby.awaitRequest();
        standby.reportRenewed(0);
        standby.acceptStandby(2);

        primary.disconnect();
        for (int i = 0; i < 10; i++) {
            network.advance(4_000);
            standby.reportRenewed(100);
        }
        standby.acceptSession();
        network.advance(ScriptedNetwork.TIMEOUT_MS);

        assertThat(session.state()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(session.serverSession()).isSameAs(before);
    }

    @Test
    void standby_request_carries_the_time_on_the_session_clock() {
        standby.acceptStandby(2);

        standby.awaitRequest();

        assertThat(standby.standbyClockNanos()).isEqualTo(network.nowMillis() * 1_000_000);
    }

    @ParameterizedTest
    @CsvSource({"3000, 5333", "1000, 7333", "-60000, 8333"})
    void renewal_counts_from_the_reported_time_but_never_from_the_future(int millisAgo, long remaining) {
        standby.acceptStandby(2);
        primary.disconnect();
        network.advance(3_000);

        standby.reportRenewed(millisAgo);

        assertThat(session.serverSession().remainingNanos() / 1_000_000).isEqualTo(remaining);
    }

    @Test
    void session_survives_if_the_standby_server_freezes_before_it_checks_the_credentials() {
        ServerSession before = session.serverSession();
        standby.acceptStandby(2);
        primary.disconnect();
        standby.acceptHandshake();

        network.awaitNewLink().acceptSession();

        assertThat(session.state()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(session.serverSession()).isSameAs(before);
    }

    @Test
    void client_retries_at_once_if_a_load_balancer_chose_the_same_server() {
        long start = network.nowMillis();

        standby.acceptStandby(1);
        network.awaitNewLink();

        assertThat(network.nowMillis() - start).isLessThan(100);
    }

    @Test
    void client_backs_off_after_a_rejection() {
        long start = network.nowMillis();

        standby.disconnect();
        network.awaitNewLink();

        assertThat(network.nowMillis() - start).isGreaterThanOrEqualTo(ScriptedNetwork.TIMEOUT_MS);
    }
}
