package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.SignIn;
import io.latchkey.client.internal.session.ScriptedNetwork.Link;
import io.latchkey.client.session.ConnectString;
import io.latchkey.client.session.NetworkLoop;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failover from an unresponsive server behind a load balancer, on a simulated clock. */
class HedgedResumeTest {
    private final ScriptedNetwork network = new ScriptedNetwork();
    private ZkSession session;
    private ServerSession before;
    private Link first;

    private void connectToUnresponsiveServer(String servers) {
        session = new ZkSession(
                new SessionConfig(
                        ConnectString.parse(servers),
                        ScriptedNetwork.TIMEOUT_MS,
                        1_000,
                        RequestedFeatures.EXTENDED,
                        10,
                        null,
                        SignIn.password("orders", "secret")),
                NetworkLoop.over(network),
                () -> network.nowMillis() * 1_000_000);
        session.start();
        first = network.awaitNewLink();
        first.acceptSession();
        first.ignorePings();
        before = session.serverSession();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void session_survives_if_any_of_five_attempts_succeeds(int winner) {
        connectToUnresponsiveServer("balancer:1");
        List<Link> attempts = Stream.generate(network::awaitNewLink).limit(5).toList();
        attempts.get(winner).acceptSession();
        network.advance(60_000);

        assertThat(session.serverSession()).isSameAs(before);
        assertThat(attempts).filteredOn(link -> !link.isClosed()).containsExactly(attempts.get(winner));
        assertThat(network.newLinkCount()).isZero();
    }

    @Test
    void slow_handshake_is_not_abandoned() {
        connectToUnresponsiveServer("balancer:1");
        network.delayNewLinks(2_500);
        network.awaitNewLink().acceptSession();
        network.advance(60_000);

        assertThat(session.serverSession()).isSameAs(before);
    }

    @Test
    void failed_and_outdated_attempts_leave_the_connection_in_use() {
        connectToUnresponsiveServer("balancer:1");
        network.awaitNewLink().disconnect();
        Link outdated = network.awaitNewLink();
        first.sendEventOfTransaction(7);
        outdated.acceptSession();

        assertThat(outdated.isClosed()).isTrue();
        assertThat(first.isClosed()).isFalse();
        assertThat(session.state()).isEqualTo(ConnectionState.CONNECTED);
    }

    @Test
    void expiry_ends_the_attempts() {
        connectToUnresponsiveServer("balancer:1");
        Link attempt = network.awaitNewLink();
        network.advance(4_000);

        assertThat(attempt.isClosed()).isTrue();
    }

    @Test
    void client_that_lists_the_servers_makes_one_attempt_at_a_time_after_a_crash() {
        connectToUnresponsiveServer("a:1,b:2,c:3");
        network.delayNewLinks(9_000);
        first.disconnect();
        network.advance(8_000);

        assertThat(network.newLinkCount()).isEqualTo(1);
    }

    @Test
    void session_survives_if_the_next_listed_address_leads_to_the_same_server() {
        connectToUnresponsiveServer("a:1,b:2,c:3,balancer:4");
        Link unanswered = network.awaitNewLink();
        Link second = network.awaitNewLink();
        network.advance(600);
        second.acceptSession();
        network.advance(60_000);

        assertThat(session.serverSession()).isSameAs(before);
        assertThat(unanswered.isClosed()).isTrue();
    }
}
