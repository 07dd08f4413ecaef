package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.SignIn;
import io.latchkey.client.session.ConnectString;
import io.latchkey.client.session.NetworkLoop;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server that has just started can need seconds to check a password. The clock is simulated. */
class SlowAuthenticationTest {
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
    private ScriptedNetwork.Link link;

    @BeforeEach
    void sendPassword() {
        session.start();
        link = network.awaitNewLink();
        link.acceptHandshake();
    }

    @Test
    void slow_password_check_is_not_abandoned() {
        network.advance(4_800);
        assertThat(link.isClosed()).isFalse();
        link.acceptCredentials();

        assertThat(session.state()).isEqualTo(ConnectionState.CONNECTED);
    }

    @Test
    void server_that_freezes_during_the_check_leaves_time_to_fail_over() {
        ServerSession before = session.serverSession();
        ScriptedNetwork.Link next = network.awaitNewLink();
        network.advance(3_000);
        next.acceptSession();
        network.advance(60_000);

        assertThat(session.state()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(session.serverSession()).isSameAs(before);
    }
}
