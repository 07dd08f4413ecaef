package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.proto.ExistsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that prefer the leader and connect to a follower, or to a server in an election. */
class LeaderPreferenceTest {
    private static final int SEEKS_LEADER = 1;
    private static final int SHORT_TIMEOUT_MS = 200;
    private static final ServerState FOLLOWING = new ServerState(1, Role.FOLLOWING, Phase.BROADCAST, 1, 2);
    private static final ServerState LEADING = new ServerState(1, Role.LEADING, Phase.BROADCAST, 2, 1);
    private static final ServerState IN_ELECTION = new ServerState(1, Role.LOOKING, Phase.ELECTION, 1, -1, true);

    private OtherRoleServer server;
    private TestNode node;
    private RawClient client;

    @BeforeEach
    void start() throws IOException {
        node = TestNode.start(engine -> {
            server = new OtherRoleServer(engine);
            return server;
        });
        client = new RawClient(node.port());
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        node.close();
    }

    private ByteBuffer connect(int flags) throws IOException {
        return ByteBuffer.wrap(client.connectExtended(0, 0, new byte[16], ProtocolExtension.VERSION, flags));
    }

    private void connectDuringElection() throws IOException {
        server.reportState(IN_ELECTION);
        client.socket().setSoTimeout(SHORT_TIMEOUT_MS);
        assertThatThrownBy(() -> connect(SEEKS_LEADER)).isInstanceOf(SocketTimeoutException.class);
        client.socket().setSoTimeout(0);
    }

    private static void assertRejected(ByteBuffer response) {
        assertThat(response.getInt(Integer.BYTES)).as("timeout").isZero();
        assertThat(response.getLong(2 * Integer.BYTES)).as("session").isZero();
        assertThat(flags(response)).isEqualTo(1);
    }

    private static int flags(ByteBuffer response) {
        return response.getInt(response.capacity() - Integer.BYTES);
    }

    @Test
    void follower_rejects_a_client_that_prefers_the_leader_without_a_session() throws IOException {
        server.reportState(FOLLOWING);
        long zxid = server.last().tree().zxid();
        assertRejected(connect(SEEKS_LEADER));
        client.expectClosed();
        assertThat(server.last().tree().zxid()).isEqualTo(zxid);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void follower_does_not_redirect_while_many_clients_connect(long sessionId) throws IOException {
        server.reportState(FOLLOWING);
        List<RawClient> connecting = new ArrayList<>();
        try {
            ByteBuffer response;
            do {
                try (RawClient again = new RawClient(node.port())) {
                    response = ByteBuffer.wrap(
                            again.connectExtended(0, sessionId, new byte[16], ProtocolExtension.VERSION, SEEKS_LEADER));
                }
                connecting.add(new RawClient(node.port()));
            } while (flags(response) != 0 && connecting.size() < 10 * ConnectionLimiter.SURGE_CONNECTIONS);
            assertThat(flags(response)).as("redirect").isZero();
            assertThat(connecting).hasSizeGreaterThanOrEqualTo(ConnectionLimiter.SURGE_CONNECTIONS);
        } finally {
            for (RawClient each : connecting) {
                each.close();
            }
        }
    }

    @Test
    void follower_accepts_a_client_without_leader_preference() throws IOException {
        server.reportState(FOLLOWING);
        ByteBuffer response = connect(0);
        assertThat(response.getLong(2 * Integer.BYTES)).as("session").isNotZero();
        assertThat(flags(response)).isZero();
    }

    @Test
    void connect_during_an_election_waits_and_is_rejected_if_the_server_follows() throws IOException {
        connectDuringElection();
        server.reportState(FOLLOWING);
        assertRejected(ByteBuffer.wrap(client.readFrame()));
        client.expectClosed();
    }

    @Test
    void connect_during_an_election_waits_and_is_accepted_if_the_server_leads() throws IOException {
        connectDuringElection();
        server.reportState(LEADING);
        assertThat(ByteBuffer.wrap(client.readFrame()).getLong(2 * Integer.BYTES))
                .as("session")
                .isNotZero();
        client.call(OpCode.EXISTS, new ExistsRequest("/none", false));
    }
}
