package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.config.validation.ValidationQueue;
import io.vertx.core.VertxOptions;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkerIsolationTest {
    private static final String NS = "/api/v1/namespaces/";

    private final StandaloneHttpServer server =
            new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, ScriptedEngine.serving());
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void stop() {
        release.complete(null);
        server.close();
    }

    @Test
    void metrics_and_the_audit_log_are_served_while_all_workers_are_busy() {
        for (int i = 0; i < VertxOptions.DEFAULT_WORKER_POOL_SIZE; i++) {
            server.vertx().executeBlocking(release::join, false);
        }

        assertThat(server.get("/metrics").statusCode()).isEqualTo(200);
        assertThat(server.get("/api/v1/access/audit").statusCode()).isEqualTo(200);
    }

    @Test
    void validations_of_one_namespace_do_not_delay_other_namespaces() {
        server.namespace("other");
        String formats = "{\"keys\": {\"k\": {\"format\": \"json\", \"schema\": {\"pattern\": \"^a\"}}}}";
        assertThat(server.put(NS + "other/formats", formats, "Content-Type", "application/json")
                        .statusCode())
                .isEqualTo(200);
        for (int i = 0; i < 50; i++) {
            ValidationQueue.of(server.vertx()).run(server.vertx(), "slow", release::join);
        }

        assertThat(server.put(NS + "other/keys/k", "\"a\"").statusCode()).isEqualTo(201);
        assertThat(server.get(NS + "other/values").statusCode()).isEqualTo(200);
    }
}
