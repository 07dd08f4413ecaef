package io.latchkey.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The configurable authentication schemes, as ZooKeeper's client sees them. */
class AuthSchemesTest {
    private static String digest(String algorithm, String user, String password) throws Exception {
        byte[] hash = MessageDigest.getInstance(algorithm).digest((user + ":" + password).getBytes(UTF_8));
        return user + ":" + Base64.getEncoder().encodeToString(hash);
    }

    private static List<ACL> acl(String digest) {
        return new ArrayList<>(List.of(new ACL(Perms.ALL, new Id("digest", digest))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHA-256", "SHA3-256", "SHA-384", "SHA-512"})
    void digest_acls_and_the_super_user_use_the_configured_algorithm(String algorithm) throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(
                    1,
                    Map.of(
                            Settings.CLIENT_DIGEST_ALGORITHM,
                            algorithm,
                            Settings.CLIENT_SUPER_DIGEST,
                            digest(algorithm, "super", "test")));
            try (ZooKeeper client = nodes.connect(1)) {
                client.create("/own", new byte[1], acl(digest(algorithm, "ann", "secret")), CreateMode.PERSISTENT);
                client.create("/sha1", new byte[1], acl(digest("SHA-1", "ann", "secret")), CreateMode.PERSISTENT);
                assertThatThrownBy(() -> client.getData("/own", false, null))
                        .isInstanceOf(KeeperException.NoAuthException.class);

                client.addAuthInfo("digest", "ann:secret".getBytes(UTF_8));
                assertThat(client.getData("/own", false, null)).hasSize(1);
                assertThatThrownBy(() -> client.getData("/sha1", false, null))
                        .isInstanceOf(KeeperException.NoAuthException.class);

                client.addAuthInfo("digest", "super:test".getBytes(UTF_8));
                assertThat(client.getData("/sha1", false, null)).hasSize(1);
            }
        }
    }

    @Test
    void a_disabled_digest_scheme_rejects_acls_and_authentication() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, Map.of(Settings.CLIENT_DIGEST_ENABLED, "false"));
            try (ZooKeeper client = nodes.connect(1)) {
                List<ACL> acl = acl(digest("SHA-1", "ann", "secret"));
                EmbeddedNodes.create(client, "/open");
                assertThatThrownBy(() -> client.create("/a", null, acl, CreateMode.PERSISTENT))
                        .isInstanceOf(KeeperException.InvalidACLException.class);
                assertThatThrownBy(() -> client.setACL("/open", acl, -1))
                        .isInstanceOf(KeeperException.InvalidACLException.class);

                client.addAuthInfo("digest", "ann:secret".getBytes(UTF_8));
                Waiting.until("authentication fails", () -> client.getState() == ZooKeeper.States.AUTH_FAILED);
            }
        }
    }

    @Test
    void the_ensemble_scheme_disconnects_a_client_that_expects_another_cluster() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, Map.of(Settings.CLIENT_ENSEMBLE_NAMES, "east, west"));
            try (ZooKeeper client = nodes.connect(1)) {
                client.addAuthInfo("ensemble", "west".getBytes(UTF_8));
                client.addAuthInfo("ensemble", null);
                assertThat(client.exists("/", false)).isNotNull();

                client.addAuthInfo("ensemble", "north".getBytes(UTF_8));
                assertThatThrownBy(() -> client.exists("/", false))
                        .isInstanceOf(KeeperException.ConnectionLossException.class);
            }
        }
    }
}
