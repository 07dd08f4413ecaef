package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuditOriginTest extends AuditTestBase {
    @Test
    void tree_writes_over_http_are_attributed_like_other_http_writes() throws Exception {
        start(Map.of());
        createUser("ann");
        change(1);
        JsonObject expected = last(auditRecords());
        String author = author("a");

        send("POST", "/api/v1/tree/copy", "{\"from\": \"/config/orders/a\", \"to\": \"/config/orders/b\"}");

        JsonObject copy = last(auditRecords());
        assertThat(copy.getString("target")).endsWith("orders/b");
        assertThat(copy.getString("door")).isEqualTo("http");
        assertThat(copy.getString("who")).isEqualTo(expected.getString("who"));
        assertThat(copy.getString("address")).isEqualTo(expected.getString("address"));
        assertThat(author("b")).isEqualTo(author);
    }

    private String author(String key) {
        return new JsonObject(send("GET", "/api/v1/namespaces/orders/keys/" + key, "")).getString("author");
    }
}
