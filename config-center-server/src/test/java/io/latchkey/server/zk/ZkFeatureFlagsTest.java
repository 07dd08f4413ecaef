package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;

/** Optional server features, as seen by the ZooKeeper client. */
class ZkFeatureFlagsTest {
    private static final ZkFeatureFlags STRICT = new ZkFeatureFlags(false, false, false, false, 0);
    private static final ZkFeatureFlags LAX = new ZkFeatureFlags(true, true, true, false, 0);

    private static ZooKeeperAdmin client(TestNode node) throws IOException {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        Watcher watcher = event -> connected.complete(null);
        ZooKeeperAdmin zk = new ZooKeeperAdmin(node.connectString(), 40_000, watcher);
        TestNode.await(connected);
        return zk;
    }

    @Test
    void ttl_znode_has_no_ephemeral_owner_and_keeps_its_acl() throws Exception {
        try (TestNode node = TestNode.start();
                ZooKeeperAdmin zk = client(node)) {
            String path = zk.create(
                    "/t-",
                    new byte[1],
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL,
                    null,
                    60_000);
            assertThat(path).isEqualTo("/t-0000000000");
            assertThat(zk.exists(path, false).getEphemeralOwner()).isZero();
            assertThat(zk.getACL(path, null)).isEqualTo(ZooDefs.Ids.OPEN_ACL_UNSAFE);
        }
    }

    @Test
    void built_in_config_and_locks_roots_are_unlisted_until_a_client_creates_them() throws Exception {
        try (TestNode node = TestNode.start();
                ZooKeeperAdmin zk = client(node)) {
            assertThat(zk.getChildren("/", false)).containsExactly("zookeeper");
            CompletableFuture<WatchedEvent> event = new CompletableFuture<>();
            assertThat(zk.exists("/config", event::complete)).isNotNull();
            zk.create("/config", new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertThat(TestNode.await(event).getType()).isEqualTo(Watcher.Event.EventType.NodeCreated);
            List<OpResult> results = zk.multi(List.of(
                    Op.create("/locks", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER),
                    Op.create("/locks/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
            assertThat(((OpResult.CreateResult) results.get(0)).getPath()).isEqualTo("/locks");
            assertThat(zk.getChildren("/", false)).containsExactlyInAnyOrder("zookeeper", "config", "locks");
            assertThatThrownBy(() -> zk.create("/config", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.NodeExistsException.class);
        }
    }

    @Test
    void disabled_ttl_and_reconfig_fail_with_specific_errors() throws Exception {
        try (TestNode node = TestNode.start(TestNode.config().withRules(STRICT));
                ZooKeeperAdmin zk = client(node)) {
            assertThatThrownBy(() -> zk.create(
                            "/t", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 60_000))
                    .isInstanceOf(KeeperException.UnimplementedException.class);
            assertThatThrownBy(() -> zk.reconfigure("", "2", "", -1, null))
                    .isInstanceOf(KeeperException.ReconfigDisabledException.class);
        }
    }

    @Test
    void skip_acl_bypasses_acls_but_not_for_reserved_znodes() throws Exception {
        try (TestNode node = TestNode.start(TestNode.config().withRules(LAX));
                ZooKeeperAdmin zk = client(node)) {
            List<ACL> otherHostOnly = Arrays.asList(new ACL(ZooDefs.Perms.READ, new Id("ip", "10.0.0.1")));
            zk.create("/closed", new byte[1], otherHostOnly, CreateMode.PERSISTENT);
            assertThat(zk.getData("/closed", false, null)).hasSize(1);
            zk.setData("/closed", null, -1);
            assertThatThrownBy(
                            () -> zk.create("/latchkey/mine", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
    }

    @Test
    void super_user_bypasses_acls_but_cannot_write_reserved_znodes() throws Exception {
        ZkConfig config = TestNode.withSuperUser(DigestAuthenticationProvider.generateDigest("root:secret"));
        try (TestNode node = TestNode.start(config);
                ZooKeeperAdmin zk = client(node)) {
            zk.create("/a", null, ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertThatThrownBy(() -> zk.create("/a/b", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            zk.addAuthInfo("digest", "root:secret".getBytes());
            assertThat(zk.whoAmI())
                    .containsExactlyInAnyOrder(
                            new ClientInfo("ip", "127.0.0.1"),
                            new ClientInfo("super", ""),
                            new ClientInfo("digest", "root"));
            zk.create("/a/b", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            zk.delete("/a/b", -1);
            zk.delete("/a", -1);
            assertThatThrownBy(() -> zk.setData("/latchkey/history", null, -1))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
    }
}
