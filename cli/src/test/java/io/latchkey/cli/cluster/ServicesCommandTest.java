package io.latchkey.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.LockClient;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that show other libraries' services and elections. */
class ServicesCommandTest {
    @TempDir
    Path dir;

    private final int port = Ports.free();

    private EmbeddedServer start() throws Exception {
        return new EmbeddedServer(dir.resolve("data"), Map.of(Settings.CLIENT_PORT, Integer.toString(port)));
    }

    /** Repeats a command, because the HTTP API may lag behind a write that the client port has acknowledged. */
    private static void awaitOutput(EmbeddedServer server, String text, String... arguments) throws TimeoutException {
        BooleanSupplier printed = () -> server.runOk(arguments).contains(text);
        Waiting.until("the output contains " + text, printed);
    }

    @Test
    void services_and_their_instances_are_listed() throws Exception {
        try (EmbeddedServer server = start();
                LockClient client = LockClient.connect("127.0.0.1:" + port)) {
            assertThat(server.runOk("services")).contains("no services are registered");
            client.group("workers").join("10.0.0.7:9000".getBytes(UTF_8));
            awaitOutput(server, "/locks/_groups/workers", "services");

            assertThat(server.runOk("services")).containsPattern("workers +group +1 +/locks/_groups/workers");
            assertThat(server.runOk("services", "--search", "WORK")).contains("workers");
            assertThat(server.runOk("services", "--search", "orders")).contains("no service matches");
            assertThat(server.runOk("services", "workers")).containsPattern("10.0.0.7:9000 +group +\\S+ .* id=");
            assertThat(server.run("services", "work").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        }
    }

    @Test
    void services_with_the_same_name_are_distinguished_by_path() throws Exception {
        CompletableFuture<WatchedEvent> connected = new CompletableFuture<>();
        try (EmbeddedServer server = start();
                ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 40_000, connected::complete)) {
            Waiting.get(connected);
            for (String base : new String[] {"prod", "test"}) {
                client.create("/" + base, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                client.create("/" + base + "/orders", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                String json = "{\"id\":\"1\",\"serviceType\":\"DYNAMIC\",\"address\":\"" + base + "\",\"port\":80}";
                client.create(
                        "/" + base + "/orders/1", json.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            }
            awaitOutput(server, "test:80", "services", "orders", "--limit", "1");
            assertThat(server.runOk("services", "orders", "--limit", "1"))
                    .containsPattern("prod:80 .* /prod/orders ")
                    .containsPattern("test:80 .* /test/orders ");

            client.addAuthInfo("digest", "shop:secret".getBytes(UTF_8));
            client.setACL("/prod/orders", Ids.CREATOR_ALL_ACL, -1);
            client.setACL("/test/orders/1", Ids.CREATOR_ALL_ACL, -1);
            awaitOutput(server, "no readable service", "services");
            assertThat(server.run("services").err()).contains("ACLs hide some registrations");
            assertThat(server.run("services", "orders").err()).contains("ACLs hide some registrations");
        }
    }

    @Test
    void locks_shows_a_leader_latch_and_does_not_report_an_unknown_layout_as_free() throws Exception {
        CompletableFuture<WatchedEvent> connected = new CompletableFuture<>();
        try (EmbeddedServer server = start();
                ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 40_000, connected::complete)) {
            Waiting.get(connected);
            client.create("/job", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertThat(server.runOk("locks", "/job")).contains("is free");

            client.create("/job/active", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            awaitOutput(server, "unknown layout", "locks", "/job");
            assertThat(server.runOk("locks", "/job")).contains("unknown layout").doesNotContain("free");

            for (String id : new String[] {"b", "a"}) {
                client.create(
                        "/job/_c_" + id + "-latch-",
                        id.getBytes(UTF_8),
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.EPHEMERAL_SEQUENTIAL);
            }
            awaitOutput(server, "candidate", "locks", "/job");
            assertThat(server.runOk("locks", "/job")).containsPattern("leader +b .*\\Rcandidate +a ");
            assertThat(server.runOk("locks", "/job", "--force-release", "--reason", "x", "--author", "ann", "--yes"))
                    .contains("force-released /job", "its session was closed");
        }
    }
}
