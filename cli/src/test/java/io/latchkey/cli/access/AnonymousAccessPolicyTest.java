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
class AnonymousAccessPolicyTest {
    private static final String KEY = "the administrator's own key";
    private static final String PASSWORD = "correct horse";
    private static final int SESSION_MS = 40_000;

    @TempDir
    private static Path dir;

    private static Path password;
    private static EmbeddedCluster cluster;
    /** The result of {@code access close} before any user existed. */
    private static CliRun closeWithoutUsers;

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
        closeWithoutUsers = CliRun.of("access", "close", "--yes", "--api", cluster.api());
        firstUserAdded = CliRun.of(concat(add, withKey));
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
        runAsAnn("", "roles", "set", "anonymous", "--no-rules");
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
        CompletableFuture<Void> connected = new CompletableFuture<>();
        ZooKeeper client = new ZooKeeper(cluster.connectString(server), SESSION_MS, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.complete(null);
            }
        });
        clients.add(client);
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
    void access_close_is_rejected_while_no_users_exist() {
        assertThat(closeWithoutUsers.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(closeWithoutUsers.err()).contains("latchkey users add");
    }

    @Test
    void adding_a_user_warns_that_the_client_port_is_still_open() {
        assertThat(firstUserAdded.err())
                .contains("latchkey login --api " + cluster.api(1))
                .contains("the client port is still open")
                .contains("latchkey access close --api " + cluster.api(1));
        assertThat(runAsAnn("", "users", "add", "ben", "--role", "viewer", "--password-file", password.toString())
                        .err())
                .contains("the client port is still open")
                .doesNotContain("latchkey login");
        assertThat(runAsAnn("", "access", "explain", "ben", "write", "orders/a").err())
                .contains("on the client port, unauthenticated clients can also read and write all configuration");
    }

    @Test
    void access_close_and_open_apply_immediately_to_connected_clients_on_all_servers() throws Exception {
        List<ZooKeeper> anonymousClients = new ArrayList<>();
        for (int server = 1; server <= 3; server++) {
            anonymousClients.add(connect(server));
        }
        anonymousClients.get(1).create("/mine", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        ZooKeeper authenticated = connect(2);
        authenticated.addAuthInfo("digest", ("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        expectServed(authenticated);

        CliRun dryRun = runAsAnn("", "access", "close", "--dry-run");
        assertThat(dryRun.exitCode()).as(dryRun.err()).isZero();
        for (ZooKeeper anonymous : anonymousClients) {
            assertThat(dryRun.out()).contains("0x" + Long.toHexString(anonymous.getSessionId()));
            expectServed(anonymous);
        }
        assertThat(dryRun.out())
                .containsPattern("2 +127.0.0.1:\\d+ +0x[0-9a-f]+ +/mine")
                .doesNotContain(Long.toHexString(authenticated.getSessionId()))
                .contains("nothing was changed");
        CliRun unconfirmed = runAsAnn("no\n", "access", "close");
        assertThat(unconfirmed.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(unconfirmed.err()).contains("3 connected clients");
        expectServed(anonymousClients.get(0));
        assertThat(runAsAnn("", "access", "status").exitCode()).isEqualTo(ExitCode.NOT_ALLOWED);

        assertThat(runAsAnn("yes\n", "access", "close").exitCode()).isZero();
        for (ZooKeeper anonymous : anonymousClients) {
            expectDenied(anonymous);
        }
        expectServed(authenticated);
        assertThat(authenticated.exists("/mine", false))
                .as("the ephemeral znode remains until its session ends")
                .isNotNull();
        CliRun status = runAsAnn("", "access", "status");
        assertThat(status.exitCode()).isZero();
        assertThat(status.out()).contains("requires authentication", "/mine");
        assertThat(runAsAnn("", "access", "close", "--yes").out()).contains("already requires authentication");

        CliRun opened = runAsAnn("", "access", "open", "--yes", "-o", "json");
        assertThat(opened.out()).contains("\"open\" : true", "\"changed\" : true");
        for (ZooKeeper anonymous : anonymousClients) {
            expectServed(anonymous);
        }
        assertThat(runAsAnn("", "roles", "list").out()).doesNotContain(AnonymousAccessPolicy.BACKUP_ROLE);
        assertFails(runAsAnn("", "roles", "remove", "anonymous"), ExitCode.CONFLICT, "default rules");
    }

    /** Reopening the port restores exactly the permissions that it had before. */
    @Test
    void access_open_restores_the_custom_rules_of_the_anonymous_role() throws Exception {
        assertThat(runAsAnn("", "roles", "set", "anonymous", "read config:orders")
                        .exitCode())
                .isZero();
        assertThat(runAsAnn("", "access", "close", "--yes", "-o", "json").out())
                .contains("\"open\" : false", "\"rulesWhenOpen\" : [ \"read config:orders\" ]");
        assertThat(runAsAnn("", "roles", "list").out())
                .containsPattern(AnonymousAccessPolicy.BACKUP_ROLE + " +own +read config:orders")
                .containsPattern("anonymous +own +-");
        assertThat(runAsAnn("", "access", "open", "--dry-run").out())
                .contains("nothing was changed", "read config:orders");
        assertThat(runAsAnn("", "access", "open", "--yes").out()).contains("can read config:orders");
        assertThat(runAsAnn("", "roles", "list").out())
                .containsPattern("anonymous +own +read config:orders")
                .doesNotContain(AnonymousAccessPolicy.BACKUP_ROLE);
        assertThat(runAsAnn("", "access", "open").out()).contains("is already open");
    }

    /** Sets up the states that either command leaves if it crashes between its two steps. */
    @Test
    void stale_or_missing_backup_role_never_widens_anonymous_access() throws Exception {
        runAsAnn("", "roles", "set", "anonymous", "read config:orders");
        runAsAnn(
                "",
                "roles",
                "set",
                AnonymousAccessPolicy.BACKUP_ROLE,
                "read config:",
                "write config:"); // a stale backup from an earlier run
        assertThat(runAsAnn("", "access", "close", "--yes").exitCode()).isZero();
        assertThat(runAsAnn("", "access", "open", "--yes").out()).contains("can read config:orders");
        runAsAnn("", "roles", "set", "anonymous", "--no-rules");
        CliRun unknown = runAsAnn("", "access", "open", "--yes");
        assertThat(unknown.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(unknown.err()).contains("latchkey roles set anonymous");
        expectDenied(connect(1));
    }

    @Test
    void access_close_and_open_require_the_admin_role() throws Exception {
        runAsAnn("", "roles", "set", "keeper", "administer server", "read server");
        runAsAnn("", "users", "add", "eve", "--role", "keeper", "--password-file", password.toString());
        CliRun denied = runAs("eve", "", "access", "close", "--yes");
        assertThat(denied.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(denied.err()).contains("is still open", "eve cannot grant", "role admin");
        expectServed(connect(3));
        runAsAnn("", "roles", "set", "anonymous", "read config:orders");
        runAsAnn("", "access", "close", "--yes");
        CliRun deniedOpen = runAs("eve", "", "access", "open", "--yes");
        assertThat(deniedOpen.exitCode()).as(deniedOpen.out()).isEqualTo(ExitCode.FAILED);
        assertThat(deniedOpen.err()).contains("may still require authentication", "role admin");
        runAsAnn("", "access", "open", "--yes");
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
