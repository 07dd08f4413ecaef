package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.settings.Settings;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An empty server that has not synchronized cannot know whether its cluster has users. */
class UnknownAccessPolicyTest {
    @Test
    void server_serves_only_diagnostics_until_it_has_synchronized() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            nodes.start(1, Map.of(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY));

            var events = EmbeddedNodes.send(
                    1, nodes.request(1, "/api/v1/namespaces/shop/events"), BodyHandlers.ofInputStream());
            events.body().close();
            assertThat(events.statusCode()).isEqualTo(503);
            assertThat(new ApiUser(nodes, "ann")
                            .send("DELETE", "access/users/bob", "")
                            .body())
                    .contains("not-serving");
            for (String path : List.of("/livez", "/metrics", "/api/v1/cluster")) {
                assertThat(nodes.http(1, "GET", path).statusCode()).as(path).isEqualTo(200);
            }
            new ApiUser(nodes, "admin").get("cluster");
        }
    }
}
