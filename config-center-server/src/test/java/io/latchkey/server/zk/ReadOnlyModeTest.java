package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.ZooKeeper.States;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server without a leader, and clients that may or may not do with that. */
class ReadOnlyModeTest {
    private static final ServerState ALONE = new ServerState(1, Role.LOOKING, Phase.ELECTION, 1, -1);
    private static final ServerState LEADING = new ServerState(1, Role.LEADING, Phase.BROADCAST, 2, 1);

    private OtherRoleServer server;
    private TestNode node;

    @BeforeEach
    void start() {
        ZkFeatureFlags rules = new ZkFeatureFlags(true, false, true, true, 0);
        node = TestNode.start(TestNode.config().withRules(rules), engine -> {
            server = new OtherRoleServer(engine);
            return server;
        });
    }

    @AfterEach
    void stop() {
        node.close();
    }

    /** Without a limit, it would wait for ever for the answer to a write that should have been refused. */
    private ZooKeeper client(boolean takesReadOnly) throws IOException {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, "" + Waiting.BOUND.toMillis());
        return new ZooKeeper(node.connectString(), 40_000, event -> {}, takesReadOnly, config);
    }

    private String ask(String word) throws IOException {
        try (RawClient client = new RawClient(node.port())) {
            client.sendBytes(word.getBytes(StandardCharsets.US_ASCII));
            return client.readText();
        }
    }

    @Test
    void a_client_that_allows_it_reads_and_writes_again_when_there_is_a_leader() throws Exception {
        try (ZooKeeper zk = client(true)) {
            Waiting.until("it is connected", () -> zk.getState() == States.CONNECTED);
            zk.create("/known", new byte[] {7}, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            long session = zk.getSessionId();
            server.play(ALONE);
            Waiting.until("it only reads", () -> zk.getState() == States.CONNECTEDREADONLY);
            assertThat(zk.getSessionId()).isEqualTo(session);
            assertThat(zk.getData("/known", false, null)).containsExactly(7);
            assertThatThrownBy(() -> zk.setData("/known", null, -1))
                    .isInstanceOf(KeeperException.NotReadOnlyException.class);
            server.play(LEADING);
            Waiting.until("it is connected again", () -> zk.getState() == States.CONNECTED);
            assertThat(zk.setData("/known", null, -1).getVersion()).isEqualTo(1);
        }
    }

    @Test
    void others_are_turned_away_and_monitoring_is_told() throws Exception {
        assertThat(ask("isro")).isEqualTo("rw");
        server.play(ALONE);
        assertThat(ask("isro")).isEqualTo("ro");
        assertThat(ask("srvr")).contains("READ-ONLY mode; serving only read-only clients\n", "Mode: read-only\n");
        try (RawClient client = new RawClient(node.port())) {
            client.sendFrame(
                    Records.bytes(new org.apache.zookeeper.proto.ConnectRequest(0, 0, 10_000, 0, new byte[16], false)));
            client.expectClosed();
        }
    }

    /** Not every client looks for a server that takes writes by itself. */
    @Test
    void who_only_reads_is_let_go_when_there_is_a_leader() throws Exception {
        server.play(ALONE);
        try (RawClient client = new RawClient(node.port())) {
            client.sendFrame(
                    Records.bytes(new org.apache.zookeeper.proto.ConnectRequest(0, 0, 300_000, 0, new byte[16], true)));
            client.readFrame();
            server.play(LEADING);
            client.expectClosed();
        }
    }

    @Test
    void a_new_session_is_known_to_this_server_alone_and_can_be_closed() throws Exception {
        server.play(ALONE);
        ZooKeeper zk = client(true);
        Waiting.until("it only reads", () -> zk.getState() == States.CONNECTEDREADONLY);
        assertThat(zk.getChildren("/", false)).containsExactly("zookeeper");
        zk.close();
        assertThat(zk.getState()).isEqualTo(States.CLOSED);
    }
}
