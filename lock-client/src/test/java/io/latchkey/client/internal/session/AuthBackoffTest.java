package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.SignIn;
import io.latchkey.client.session.ConnectString;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.protocol.AccessToken;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The reconnects of a client with a revoked token, on a simulated clock. */
class AuthBackoffTest {
    private final ScriptedNetwork network = new ScriptedNetwork();
    private final List<ConnectionState> states = new ArrayList<>();
    private String secret = "a".repeat(43);
    private final ZkSession session = new ZkSession(
            new SessionConfig(
                    ConnectString.parse("a:1,b:2,c:3"),
                    ScriptedNetwork.TIMEOUT_MS,
                    1_000,
                    RequestedFeatures.EXTENDED,
                    10,
                    null,
                    SignIn.tokenSupplier(
                            () -> AccessToken.of("abcdefgh", secret).text())),
            NetworkLoop.over(network),
            () -> network.nowMillis() * 1_000_000);

    @BeforeEach
    void rejectForTwoMinutes() {
        session.addListener((state, about) -> states.add(state));
        session.start();
        while (network.nowMillis() < 120_000) {
            network.awaitNewLink().rejectCredentials();
        }
    }

    private long millisUntilConnected() {
        long start = network.nowMillis();
        network.awaitNewLink().acceptSession();
        assertThat(states).containsExactly(ConnectionState.CONNECTED);
        return network.nowMillis() - start;
    }

    @Test
    void client_retries_rejected_credentials_rarely() {
        assertThat(millisUntilConnected()).isBetween(15_000L, 31_000L);
    }

    @Test
    void restored_server_that_lags_behind_the_client_causes_no_pause() {
        network.awaitNewLink().reportBehind();
        assertThat(millisUntilConnected()).isLessThan(2_000);
    }

    @Test
    void new_secret_ends_the_pause() {
        secret = "b".repeat(43);
        assertThat(millisUntilConnected()).isLessThan(2_000);
    }
}
