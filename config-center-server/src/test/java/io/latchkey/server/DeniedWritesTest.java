package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Denied writes reach the audit log from HTTP and from the client port. */
class DeniedWritesTest {
    @TempDir
    Path dir;

    private static List<String> denials(ApiUser reader) {
        return reader.get("access/audit?who=app").getJsonArray("records").stream()
                .map(JsonObject.class::cast)
                .filter(record -> record.getString("result").equals("refused")
                        && record.getString("kind").equals("denials"))
                .map(record -> record.getString("door") + " " + record.getString("target"))
                .toList();
    }

    private static void createUser(ApiUser admin, String name, String role) {
        admin.ok(
                "PUT",
                "access/users/" + name,
                JsonObject.of("password", name + "-secret-12", "roles", List.of(role))
                        .encode());
    }

    @Test
    void denied_writes_are_recorded_and_shown_to_those_who_may_read_their_target() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, dir, Map.of(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY));
            ApiUser admin = new ApiUser(nodes, "admin");
            ApiUser app = new ApiUser(nodes, "app");
            createUser(admin, "root", "admin");
            admin.ok("PUT", "access/roles/anonymous", "{\"rules\":[]}");
            admin.ok("PUT", "access/roles/ops", "{\"rules\":[\"administer server\"]}");
            admin.ok("PUT", "namespaces/orders/keys/a", "1");
            createUser(admin, "app", "viewer:orders");
            createUser(admin, "ops", "ops");

            assertThat(app.send("PUT", "namespaces/orders/keys/a", "2").statusCode())
                    .isEqualTo(403);
            assertThat(app.send("DELETE", "access/users/root", "").statusCode()).isEqualTo(403);
            assertThat(app.send("GET", "namespaces/billing/keys/a", "").statusCode())
                    .isEqualTo(403);
            try (ZooKeeper client = nodes.connect(1)) {
                client.addAuthInfo("digest", "app:app-secret-12".getBytes(StandardCharsets.UTF_8));
                assertThatThrownBy(() -> client.setData("/config/orders/a", new byte[1], -1))
                        .isInstanceOf(KeeperException.NoAuthException.class);
                Op create = Op.create("/app", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                assertThatThrownBy(() -> client.multi(List.of(Op.check("/config/orders/a", -1), create)))
                        .isInstanceOf(KeeperException.NoAuthException.class);
            }
            nodes.stop(1); // Writes the pending records.
            nodes.start(1, dir, Map.of(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY));

            assertThat(denials(admin))
                    .containsExactlyInAnyOrder(
                            "http config:orders/a",
                            "http server",
                            "client port config:orders/a",
                            "client port path:/app");
            assertThat(denials(new ApiUser(nodes, "ops"))).containsExactly("http server");
        }
    }
}
