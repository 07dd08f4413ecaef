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

/** The timing of a failover, on a simulated clock. */
class SessionFailoverTest {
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
    private Link first;
    private ServerSession before;

    @BeforeEach
    void connect() {
        session.start();
        first = network.awaitNewLink();
        first.acceptSession();
        before = session.serverSession();
    }

    @Test
    void server_with_a_lower_extension_version_is_used_like_zookeeper() {
        assertThat(session.maySupportExtension()).isTrue();
        first.disconnect();
        network.awaitNewLink().acceptSession(ProtocolExtension.VERSION - 1);

        assertThat(session.state()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(session.maySupportExtension()).isFalse();
        assertThat(session.supportsPush()).isFalse();
    }

    @Test
    void push_in_an_unsupported_format_ends_the_connection_with_advice() {
        first.pushUnfragmented();

        assertThat(first.isClosed()).isTrue();
        assertThat(session.lastError()).contains("upgrade the server");
    }

    @Test
    void session_survives_a_frozen_server_if_the_next_one_responds_within_a_second() {
        first.freeze();
        Link next = network.awaitNewLink();
        network.advance(1_000);
        next.acceptSession();

        assertThat(session.state()).isEqualTo(ConnectionState.CONNECTED);
        assertThat(session.serverSession()).isSameAs(before);
    }

    @Test
    void expiry_keeps_the_connection_attempt_that_is_in_progress() {
        network.delayNewLinks(ScriptedNetwork.TIMEOUT_MS);
        first.disconnect();
        network.advance(ScriptedNetwork.TIMEOUT_MS - 1);

        assertThat(before.alive()).isFalse();
        assertThat(network.newLinkCount()).isEqualTo(1);
    }

    @Test
    void lost_session_is_closed_without_waiting_for_a_response() {
        assertThat(loseSession().lastWriteEndsWithClose()).isTrue();
    }

    @Test
    void lost_session_is_not_renewed_again_after_an_attempt_without_a_response() {
        loseSession().freeze();

        assertThat(network.awaitNewLink().requestedSession()).isZero();
    }

    @Test
    void lost_session_is_not_renewed_again_after_its_close_has_failed() {
        Link closing = loseSession();
        closing.acceptHandshake();
        closing.disconnect();

        assertThat(network.awaitNewLink().requestedSession()).isZero();
    }

    @Test
    void lost_session_is_still_closed_after_a_long_time_without_a_quorum() {
        Link closing = loseSession();
        while (network.nowMillis() < 10 * ScriptedNetwork.TIMEOUT_MS) {
            closing.disconnect();
            closing = network.awaitNewLink();
        }

        assertThat(closing.requestedSession()).isEqualTo(before.id());
    }

    /** Returns the first connection after the session's deadline. */
    private Link loseSession() {
        Link link = first;
        while (session.serverSession() != null) {
            link.disconnect();
            link = network.awaitNewLink();
        }
        assertThat(link.requestedSession()).isEqualTo(before.id());
        return link;
    }
}
