package io.latchkey.cli.access;

import static io.latchkey.cli.CliRun.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedCluster;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disables and re-enables anonymous access to the client port while ZooKeeper clients are connected to each server. */
@Tag("e2e")
class AnonymousAccessTest {
    private static final String KEY = "the administrator's own key";
    private static final String PASSWORD = "correct horse";
    private static final int SESSION_MS = 40_000;

    @TempDir
    private static Path dir;

    private static Path password;
    private static EmbeddedCluster cluster;
    /** The result of declining the first user while an unauthenticated client was connected. */
    private static CliRun declined;

    private static CliRun firstUserAdded;

    private final List<ZooKeeper> clients = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        cluster =
                new EmbeddedCluster(dir, Map.of(Settings.HTTP_ADMIN_KEY, KEY, Settings.HTTP_PASSWORD_ROUNDS, "10000"));
        password = Files.writeString(dir.resolve("password"), PASSWORD + "\n");
        Path key = Files.writeString(dir.resolve("key"), KEY + "\n");
        String[] add = {
            "users", "add", "ann", "--role", "admin", "--password-file", password.toString(), "--api", cluster.api()
        };
        String[] withKey = {"--admin-key-file", key.toString()};
        try (ZooKeeper anonymous = open(1)) {
            declined = CliRun.withInput("no\n", concat(add, withKey));
            expectServed(anonymous);
            firstUserAdded = CliRun.withInput("yes\n", concat(add, withKey));
            expectDenied(anonymous);
        }
        assertThat(firstUserAdded.exitCode()).as(firstUserAdded.err()).isZero();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    @AfterEach
    void resetAccess() throws Exception {
        for (ZooKeeper client : clients) {
            client.close();
        }
        runAsAnn("", "roles", "remove", "anonymous");
    }

    private static String[] concat(String[] arguments, String... more) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    private static CliRun runAsAnn(String input, String... arguments) {
        return runAs("ann", input, arguments);
    }

    private static CliRun runAs(String user, String input, String... arguments) {
        String passwordOption = arguments[0].equals("users") ? "--own-password-file" : "--password-file";
        String[] credentials = {"--api", cluster.api(), "--user", user, passwordOption, password.toString()};
        return CliRun.withInput(input, concat(arguments, credentials));
    }

    private ZooKeeper connect(int server) throws Exception {
        clients.add(open(server));
        return clients.getLast();
    }

    private static ZooKeeper open(int server) throws Exception {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        ZooKeeper client = new ZooKeeper(cluster.connectString(server), SESSION_MS, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.complete(null);
            }
        });
        Waiting.get(connected);
        return client;
    }

    /** Ensures that the client's server has applied every write that was acknowledged before this call. */
    private static void sync(ZooKeeper client) throws Exception {
        CompletableFuture<Integer> synced = new CompletableFuture<>();
        client.sync("/", (code, path, context) -> synced.complete(code), null);
        Waiting.get(synced);
    }

    private static void expectDenied(ZooKeeper client) throws Exception {
        sync(client);
        assertThatThrownBy(() -> client.getChildren("/config", false))
                .isInstanceOf(KeeperException.NoAuthException.class);
        assertThatThrownBy(() -> client.create("/config/x", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                .isInstanceOf(KeeperException.NoAuthException.class);
    }

    private static void expectServed(ZooKeeper client) throws Exception {
        sync(client);
        client.create("/config/x", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.delete("/config/x", -1);
    }

    @Test
    void first_user_needs_a_confirmation_while_clients_are_connected() {
        assertFails(declined, ExitCode.FAILED, "1 existing session");
        assertThat(declined.err()).contains("latchkey roles set anonymous");
        assertThat(firstUserAdded.err()).contains("latchkey login --api " + cluster.api(1));
    }

    @Test
    void anonymous_rules_apply_immediately_to_connected_clients_on_all_servers() throws Exception {
        List<ZooKeeper> anonymousClients = List.of(connect(1), connect(2), connect(3));
        assertThat(runAsAnn(
                                "",
                                "roles",
                                "set",
                                "anonymous",
                                "read config:",
                                "write config:",
                                "administer config:",
                                "write path:/")
                        .exitCode())
                .isZero();
        anonymousClients.get(1).create("/mine", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        ZooKeeper authenticated = connect(2);
        authenticated.addAuthInfo("digest", ("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        expectServed(authenticated);

        CliRun open = runAsAnn("", "access", "status");
        assertThat(open.exitCode()).isEqualTo(ExitCode.NOT_ALLOWED);
        for (ZooKeeper anonymous : anonymousClients) {
            assertThat(open.out()).contains("0x" + Long.toHexString(anonymous.getSessionId()));
            expectServed(anonymous);
        }
        assertThat(open.out())
                .containsPattern("2 +127.0.0.1:\\d+ +0x[0-9a-f]+ +/mine")
                .doesNotContain(Long.toHexString(authenticated.getSessionId()));

        assertThat(runAsAnn("no\n", "access", "close").out()).contains("/mine");
        assertThat(runAsAnn("", "access", "close", "--dry-run").exitCode()).isZero();
        expectServed(anonymousClients.getFirst());
        assertThat(runAsAnn("yes\n", "access", "close").exitCode()).isZero();
        assertThat(runAsAnn("", "access", "close").exitCode())
                .as("closed already")
                .isZero();
        for (ZooKeeper anonymous : anonymousClients) {
            expectDenied(anonymous);
        }
        expectServed(authenticated);
        CliRun closed = runAsAnn("", "access", "status");
        assertThat(closed.exitCode()).isZero();
        assertThat(closed.out()).contains("requires authentication", "/mine");
    }

    @Test
    void removing_a_user_requires_a_decision_about_the_tokens_that_the_user_created() {
        Map<String, Boolean> kept = Map.of("--with-tokens", false, "--keep-tokens", true);
        kept.forEach((option, stays) -> {
            String user = stays ? "kim" : "wes";
            runAsAnn("", "users", "add", user, "--role", "admin", "--password-file", password.toString());
            String id = runAs(user, "", "tokens", "create", "of-" + user, "--role", "viewer")
                    .out()
                    .split("_", -1)[1];
            assertFails(runAsAnn("", "users", "remove", user), ExitCode.CONFLICT, id);
            assertFails(runAsAnn("", "users", "sign-out", user, "--disable"), ExitCode.CONFLICT, "--keep-tokens");
            assertThat(runAs(user, "", "users", "list").exitCode())
                    .as("nothing was changed")
                    .isZero();
            assertThat(runAsAnn("", "users", "remove", user, option).exitCode()).isZero();
            assertThat(runAsAnn("", "tokens", "list").out().contains(id)).isEqualTo(stays);
        });
    }

    @Test
    void status_lists_the_servers_that_were_not_queried() throws Exception {
        connect(3);
        CliRun one = CliRun.of(
                "access", "status", "--api", cluster.api(1), "--user", "ann", "--password-file", password.toString());
        assertThat(one.err()).contains("server 2, 3 was not queried");
        assertThat(runAsAnn("", "access", "status").err()).doesNotContain("not queried");
    }
}
