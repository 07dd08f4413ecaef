package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.session.ConnectString;
import io.latchkey.client.session.NetworkLoop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Large writes that delay the pings after them, on a simulated clock. */
class SlowUploadTest {
    private final ScriptedNetwork network = new ScriptedNetwork();
    private final List<ResultCode> results = new ArrayList<>();
    private final ZkSession session = new ZkSession(
            new SessionConfig(
                    ConnectString.parse("a:1"),
                    ScriptedNetwork.TIMEOUT_MS,
                    1_000,
                    RequestedFeatures.EXTENDED,
                    100,
                    null,
                    null),
            NetworkLoop.over(network),
            () -> network.nowMillis() * 1_000_000);
    private ScriptedNetwork.Link link;

    @BeforeEach
    void connectAndIdle() {
        session.start();
        link = network.awaitNewLink();
        link.acceptHandshake();
        network.advance(3_000);
    }

    private void upload(int writes) {
        for (int i = 0; i < writes; i++) {
            session.submit(
                    ZkRequest.writeNode("/a", new byte[1_000_000], -1), null, result -> results.add(result.code()));
        }
        link.awaitRequest();
        link.ignorePings();
    }

    @Test
    void upload_may_take_nearly_half_of_the_session_timeout() {
        upload(1);
        network.advance(4_800);
        assertThat(network.newLinkCount())
                .as("attempts that would move the session")
                .isZero();
        link.acceptWrite(1);

        assertThat(results).containsExactly(ResultCode.OK);
    }

    @Test
    void concurrent_uploads_may_outlast_the_session_timeout() {
        upload(20);
        for (int xid = 1; xid <= 20; xid++) {
            network.advance(1_000);
            link.acceptWrite(xid);
        }

        assertThat(results).hasSize(20).containsOnly(ResultCode.OK);
    }

    @Test
    void server_that_freezes_during_an_upload_leaves_time_to_fail_over() {
        ServerSession before = session.serverSession();
        upload(1);
        ScriptedNetwork.Link next = network.awaitNewLink();
        network.advance(3_000);
        next.acceptHandshake();
        network.advance(60_000);

        assertThat(results).containsExactly(ResultCode.CONNECTION_LOST);
        assertThat(session.serverSession()).isSameAs(before);
    }
}
