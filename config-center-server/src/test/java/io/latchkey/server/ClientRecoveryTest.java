package io.latchkey.server;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.server.EmbeddedNodes.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.GroupView;
import io.latchkey.client.LeaderLatch;
import io.latchkey.client.LockClient;
import io.latchkey.client.Membership;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.settings.Settings;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running lock client with an access token recovers from outages of its cluster. */
@Tag("e2e")
class ClientRecoveryTest {
    @TempDir
    Path dir;

    private final List<Integer> ports = List.of(Ports.free(), Ports.free(), Ports.free());

    private void start(EmbeddedNodes nodes, String data, int... ids) throws Exception {
        Path password = Files.writeString(dir.resolve("password"), "root-secret-12");
        List<CompletableFuture<?>> starting = new ArrayList<>();
        for (int id : ids) {
            starting.add(nodes.deploy(
                    id,
                    nodes.config(
                            id,
                            dir.resolve(data + id),
                            Map.of(
                                    Settings.CLIENT_PORT,
                                    ports.get(id - 1).toString(),
                                    Settings.HTTP_ADMIN_KEY,
                                    ApiUser.ADMIN_KEY,
                                    Settings.BOOTSTRAP_ADMIN_USER,
                                    "root",
                                    Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE,
                                    password.toString()))));
        }
        for (CompletableFuture<?> each : starting) {
            get(each);
        }
        until("server 1 is ready", nodes.node(1)::isReady);
    }

    private static void stop(EmbeddedNodes nodes, int... ids) throws Exception {
        for (int id : ids) {
            nodes.stop(id);
        }
    }

    @Tag("long")
    @Test
    void candidate_and_member_rejoin_after_a_lost_quorum_and_after_an_empty_start_and_a_restore() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            start(nodes, "data", 1, 2, 3);
            ApiUser admin = new ApiUser(nodes, "admin");
            admin.ok("PUT", "access/roles/app", "{\"rules\":[\"lock _groups/shop\",\"lock election:shop\"]}");
            String token = admin.ok("POST", "access/tokens", "{\"name\":\"app\",\"roles\":[\"app\"]}")
                    .getString("token");
            ClientOptions options = ClientOptions.builder("127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d"
                            .formatted(ports.get(0), ports.get(1), ports.get(2)))
                    .token(token)
                    .sessionTimeout(Duration.ofSeconds(4))
                    .connectTimeout(Waiting.BOUND)
                    .build();
            try (LockClient client = LockClient.connect(options);
                    LeaderLatch latch = client.leaderLatch("shop");
                    GroupView group = client.group("shop").members()) {
                latch.start();
                Membership member = client.group("shop").join(new byte[0]);
                awaitRejoined(latch, member, group);
                Path backup = dir.resolve("a.backup");
                assertThat(EmbeddedNodes.send(
                                        1,
                                        nodes.request(1, "/api/v1/cluster/backup")
                                                .header("Authorization", "Bearer " + ApiUser.ADMIN_KEY),
                                        BodyHandlers.ofFile(backup))
                                .statusCode())
                        .isEqualTo(200);

                stop(nodes, 2, 3);
                until("the leadership is lost", () -> !latch.hasLeadership());
                start(nodes, "data", 2, 3);
                awaitRejoined(latch, member, group);

                stop(nodes, 1, 2, 3);
                start(nodes, "empty", 1, 2, 3);
                until(
                        "the candidate reports the cause",
                        () -> latch.failure().toString().contains("authentication failed"));
                stop(nodes, 1, 2, 3);
                for (int id = 1; id <= 3; id++) {
                    Path data = dir.resolve("empty" + id);
                    new BackupRestore(line -> {}).run(backup, data, data, new BackupRestore.Options(null, true, false));
                }
                start(nodes, "empty", 1, 2, 3);
                awaitRejoined(latch, member, group);
            }
        }
    }

    private static void awaitRejoined(LeaderLatch latch, Membership member, GroupView group) throws Exception {
        until(
                "the candidate leads",
                () -> latch.hasLeadership() && latch.failure().isEmpty());
        until("the member is listed", () -> group.isLive() && group.snapshot().containsKey(member.id()));
    }
}
