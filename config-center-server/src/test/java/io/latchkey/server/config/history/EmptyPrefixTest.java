package io.latchkey.server.config.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EmptyPrefixTest {
    private static final String KEYS = "/api/v1/namespaces/shop/keys/";

    private final HttpTestServer server = new HttpTestServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private Collection<String> children(String prefix) {
        return server.tree().node("/config/shop" + prefix).childNames();
    }

    @Test
    void prefix_is_deleted_with_its_last_key_unless_it_has_a_value_or_an_acl() {
        List<String> keys = List.of("jobs/1", "jobs/1/limit", "jobs/2/limit", "db/url", "secret/a/b");
        keys.forEach(key -> server.publish("shop", key, "1"));
        server.publish("shop", "db", "1");
        server.submit(new Request.SetAcl("/config/shop/secret", ConfigTree.WORLD_READS, Request.ANY_VERSION));

        keys.subList(0, 2).forEach(key -> server.delete(KEYS + key));
        assertThat(children("/jobs")).containsExactly("2");
        keys.subList(2, 5).forEach(key -> server.delete(KEYS + key));
        assertThat(children("")).containsExactlyInAnyOrder("db", "secret");

        server.post("/api/v1/namespaces/shop/rollback/jobs/1/limit", new JsonObject().put("version", 1));
        assertThat(children("/jobs/1")).containsExactly("limit");
    }

    @Test
    void prefix_keeps_an_inherited_acl_when_a_java_client_replaces_its_last_key() {
        List<Acl> restricted = List.of(new Acl(Acl.ALL, new Id("ip", "127.0.0.1")));
        server.submit(new Request.Create("/config/shop", null, restricted, CreateMode.PERSISTENT));
        server.publish("shop", "db/url", "1");

        try (ConfigClient client = ConfigClient.connect("127.0.0.1:" + server.clientPort())) {
            client.remove("shop/db/url").toCompletableFuture().join();
            client.publish("shop/db/url", "2").toCompletableFuture().join();
        }

        assertThat(server.tree().node("/config/shop/db").acl()).isEqualTo(restricted);
    }

    @Test
    void parent_that_a_zookeeper_client_created_outlives_its_last_key() {
        server.publish("shop", "name", "1");
        server.submit(new Request.Create("/config/shop/jobs", null, Acl.OPEN, CreateMode.PERSISTENT));
        List<String> keys = List.of("jobs/1/limit", "jobs/1/owner");
        keys.forEach(key -> server.publish("shop", key, "1"));

        keys.forEach(key -> server.delete(KEYS + key));

        assertThat(children("")).containsExactlyInAnyOrder("name", "jobs");
        assertThat(children("/jobs")).isEmpty();
    }

    @Test
    void prefix_is_deleted_with_its_first_key_after_their_release_was_purged() {
        server.publish("shop", "db/url", "1");
        server.publish("shop", "name", "1");
        server.post("/api/v1/memory/free", JsonObject.of("namespace", "shop", "oldVersions", true));

        server.delete(KEYS + "db/url");

        assertThat(children("")).containsExactly("name");
    }

    @Test
    void znode_endpoint_keeps_the_parent_because_it_does_not_create_one() {
        String znode = "/api/v1/tree?path=/config/shop/db/url";
        server.publish("shop", "db/url", "1");

        assertThat(server.delete(znode).statusCode()).isEqualTo(204);

        assertThat(server.put(znode, "2").statusCode()).isEqualTo(204);
    }

    @Test
    void prefixes_left_by_a_zookeeper_client_are_purged_only_in_a_named_namespace() {
        server.publish("shop", "jobs/1/limit", "1");
        server.publish("shop", "db/url", "1");
        server.submit(new Request.Create("/config/shop/unused", null, Acl.OPEN, CreateMode.PERSISTENT));
        server.submit(new Request.Delete("/config/shop/jobs/1/limit", Request.ANY_VERSION));

        server.post("/api/v1/memory/free", new JsonObject());
        assertThat(children("/jobs")).containsExactly("1");

        server.post("/api/v1/memory/free", new JsonObject().put("namespace", "shop"));
        assertThat(children("")).containsExactlyInAnyOrder("db", "unused");
    }
}
