package io.latchkey.server.zk;

import static io.latchkey.protocol.ProtocolExtension.STANDBY;
import static io.latchkey.protocol.ProtocolExtension.VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.OpCode;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Set;
import org.apache.zookeeper.proto.ExistsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StandbyPolicyTest {
    private static final int SESSION_AT = 2 * Integer.BYTES;
    private static final int PER_ADDRESS_MAX = 4;

    private final byte[] password = new byte[16];
    private OtherRoleServer server;
    private TestNode node;
    private RawClient primary;
    private RawClient standby;
    private long session;

    @BeforeEach
    void start() throws IOException {
        node = TestNode.start(TestNode.config(Set.of(), PER_ADDRESS_MAX, ZkLimits.DEFAULT, 1), engine -> {
            server = new OtherRoleServer(engine);
            return server;
        });
        primary = new RawClient(node.port());
        ByteBuffer opened = ByteBuffer.wrap(primary.connectExtended(0, 0, password, VERSION, 0));
        session = opened.getLong(SESSION_AT);
        opened.get(SESSION_AT + Long.BYTES + Integer.BYTES, password);
        standby = new RawClient(node.port());
    }

    @AfterEach
    void stop() throws IOException {
        primary.close();
        standby.close();
        node.close();
    }

    private void requestStandby(long id) throws IOException {
        standby.sendStandbyRequest(id, password, 0);
        ByteBuffer response = ByteBuffer.wrap(standby.readFrame());
        assertThat(response.getLong(SESSION_AT)).isZero();
        assertThat(response.getInt(response.capacity() - 2 * Integer.BYTES)).isEqualTo(STANDBY);
    }

    private long resume(byte[] with) throws IOException {
        return ByteBuffer.wrap(standby.connectExtended(0, session, with, VERSION, 0))
                .getLong(SESSION_AT);
    }

    @Test
    void session_stays_on_its_connection_until_the_standby_resumes_it() throws IOException {
        requestStandby(session);
        requestStandby(session);
        primary.call(OpCode.EXISTS, new ExistsRequest("/none", false));
        assertThat(node.server().connections())
                .filteredOn(ClientConnection::standby)
                .hasSize(1);

        assertThat(resume(password)).isEqualTo(session);
        assertThat(node.server().connections()).noneMatch(ClientConnection::standby);
        primary.expectClosed();
    }

    @Test
    void standby_connection_outlasts_a_long_election() throws IOException {
        requestStandby(session);
        server.reportState(new ServerState(1, Role.LOOKING, Phase.ELECTION, 1, -1, false));
        primary.expectClosed();
        standby.socket().setSoTimeout(200);
        assertThatThrownBy(() -> resume(password)).isInstanceOf(SocketTimeoutException.class);
        try (RawClient later = new RawClient(node.port())) { // Once it is rejected, the server has read the request.
            assertThatThrownBy(() -> later.connectExtended(0, 0, password, VERSION, 0))
                    .isInstanceOf(IOException.class);
        }
        assertThatThrownBy(standby::readFrame).isInstanceOf(SocketTimeoutException.class);
        standby.socket().setSoTimeout(0);

        server.reportState(new ServerState(1, Role.FOLLOWING, Phase.BROADCAST, 2, 2));
        assertThat(ByteBuffer.wrap(standby.readFrame()).getLong(SESSION_AT)).isEqualTo(session);
    }

    @Test
    void input_beyond_one_batch_waits_for_a_leader() throws IOException {
        for (int i = 0; i <= StandbyThrottle.READS_PER_BATCH; i++) {
            requestStandby(session);
        }
        server.reportState(new ServerState(1, Role.LOOKING, Phase.ELECTION, 1, -1, false));
        primary.expectClosed();

        standby.socket().setSoTimeout(200);
        assertThatThrownBy(() -> requestStandby(session)).isInstanceOf(SocketTimeoutException.class);
        standby.socket().setSoTimeout(0);
        server.reportState(new ServerState(1, Role.FOLLOWING, Phase.BROADCAST, 2, 2));

        assertThat(ByteBuffer.wrap(standby.readFrame()).getLong(SESSION_AT)).isZero();
        assertThat(resume(password)).isEqualTo(session);
    }

    @Test
    void resuming_on_a_standby_connection_requires_the_password() throws IOException {
        requestStandby(session);
        assertThat(resume(new byte[16])).isZero();
        standby.expectClosed();
    }

    @Test
    void request_without_the_flag_leaves_the_session_alone_as_on_an_earlier_release() throws IOException {
        assertThat(resume(new byte[0])).isZero();
        primary.call(OpCode.EXISTS, new ExistsRequest("/none", false));
    }

    @Test
    void standby_connection_requires_the_password() throws IOException {
        standby.sendStandbyRequest(session, new byte[16], 0);
        standby.expectClosed();
    }

    @Test
    void unknown_session_gets_no_standby_connection() {
        assertThatThrownBy(() -> requestStandby(session + 1)).isInstanceOf(IOException.class);
    }

    @Test
    void standby_connection_yields_when_its_address_uses_more_than_half_of_the_limit() throws IOException {
        requestStandby(session);
        try (RawClient third = new RawClient(node.port())) {
            third.connectExtended(0, 0, new byte[16], VERSION, 0);
            assertThatThrownBy(() -> requestStandby(session)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void stopping_server_closes_its_standby_connections() throws IOException {
        requestStandby(session);
        node.server().drain();
        standby.expectClosed();
    }
}
