package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.OpCode;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import org.apache.zookeeper.proto.ExistsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who would rather be at the leader, and comes to a server that is none, or not yet. */
class LeaderPreferenceTest {
    private static final int SEEKS_LEADER = 1;
    private static final int A_MOMENT_MS = 200;
    private static final ServerState FOLLOWING = new ServerState(1, Role.FOLLOWING, Phase.BROADCAST, 1, 2);
    private static final ServerState LEADING = new ServerState(1, Role.LEADING, Phase.BROADCAST, 2, 1);
    private static final ServerState BETWEEN = new ServerState(1, Role.LOOKING, Phase.ELECTION, 1, -1, true);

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
        return ByteBuffer.wrap(client.connectExtended(0, 0, new byte[16], 2, flags));
    }

    private void connectInVainBetweenLeaders() throws IOException {
        server.play(BETWEEN);
        client.socket().setSoTimeout(A_MOMENT_MS);
        assertThatThrownBy(() -> connect(SEEKS_LEADER)).isInstanceOf(SocketTimeoutException.class);
        client.socket().setSoTimeout(0);
    }

    private static void assertSentAway(ByteBuffer answer) {
        assertThat(answer.getInt(Integer.BYTES)).as("timeout").isZero();
        assertThat(answer.getLong(2 * Integer.BYTES)).as("session").isZero();
        assertThat(flags(answer)).isEqualTo(1);
    }

    private static int flags(ByteBuffer answer) {
        return answer.getInt(answer.capacity() - Integer.BYTES);
    }

    @Test
    void a_follower_sends_them_away_without_a_session() throws IOException {
        server.play(FOLLOWING);
        long zxid = server.last().tree().zxid();
        assertSentAway(connect(SEEKS_LEADER));
        client.expectClosed();
        assertThat(server.last().tree().zxid()).isEqualTo(zxid);
    }

    @Test
    void a_follower_serves_who_does_not_mind() throws IOException {
        server.play(FOLLOWING);
        ByteBuffer answer = connect(0);
        assertThat(answer.getLong(2 * Integer.BYTES)).as("session").isNotZero();
        assertThat(flags(answer)).isZero();
    }

    @Test
    void between_two_leaders_they_wait_for_the_next_one() throws IOException {
        connectInVainBetweenLeaders();
        server.play(FOLLOWING);
        assertSentAway(ByteBuffer.wrap(client.readFrame()));
        client.expectClosed();
    }

    @Test
    void who_has_waited_stays_if_it_leads_then() throws IOException {
        connectInVainBetweenLeaders();
        server.play(LEADING);
        assertThat(ByteBuffer.wrap(client.readFrame()).getLong(2 * Integer.BYTES))
                .as("session")
                .isNotZero();
        client.call(OpCode.EXISTS, new ExistsRequest("/none", false));
    }
}
