package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.support.HttpConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server learns that its cluster has no users only after it has opened a port that other hosts can reach. */
class ExposedPortTest {
    @Test
    @Tag("access-02")
    void port_on_all_interfaces_requires_authentication_even_without_users() {
        try (StandaloneHttpServer server =
                new StandaloneHttpServer(HttpConfig.of("0.0.0.0", 0, 1), ScriptedEngine.serving())) {
            assertThat(server.get("/readyz").statusCode()).isEqualTo(200);
            assertThat(server.get("/api/v1/namespaces").statusCode()).isEqualTo(401);
            assertThat(server.put("/api/v1/namespaces/app/keys/a", "1").statusCode())
                    .isEqualTo(401);
        }
    }
}
