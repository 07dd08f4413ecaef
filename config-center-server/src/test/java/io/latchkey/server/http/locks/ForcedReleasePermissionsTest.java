package io.latchkey.server.http.locks;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.EmbeddedNodes;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

class ForcedReleasePermissionsTest extends AuthenticatedServerTestBase {
    @Test
    void closing_a_session_requires_permission_on_everything_that_it_holds() throws Exception {
        put(
                "/api/v1/access/roles/anonymous",
                new JsonObject().put("rules", List.of("lock lock:", "read lock:")),
                admin);
        ZooKeeper client = EmbeddedNodes.connected(server.clientPort());
        try {
            for (String lock : List.of("/locks/a", "/locks/b")) {
                client.create(lock, null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
                client.create(lock + "/lock-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            }
            JsonObject holder = json(get("/api/v1/locks?path=/locks/a", admin))
                    .getJsonArray("locks")
                    .getJsonObject(0)
                    .getJsonArray("holders")
                    .getJsonObject(0);
            JsonObject order = new JsonObject().put("path", "/locks/a").put("reason", "stuck");
            List.of("entry", "token").forEach(field -> order.put(field, holder.getValue(field)));
            String address = "/api/v1/locks/forced-releases";

            String ofOne = createUserWithRules("one", "administer lock:a");
            assertThat(post(address, order, ofOne).statusCode()).isEqualTo(403);
            assertThat(server.tree().queue("/locks/a").size()).isEqualTo(1);

            String ofBoth = createUserWithRules("both", "administer lock:a", "administer lock:b");
            assertThat(post(address, order, ofBoth).statusCode()).isEqualTo(200);
            assertThat(server.tree().session(client.getSessionId())).isNull();
        } finally {
            client.close();
        }
    }
}
