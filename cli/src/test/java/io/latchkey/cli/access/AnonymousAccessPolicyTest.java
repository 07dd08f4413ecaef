package io.latchkey.cli.access;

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

/** The client port is shut to strangers in one step, and opened again, while stock clients are connected to each server. */
@Tag("e2e")
class AnonymousAccessPolicyTest {
    private static final String KEY = "the administrator's own key";
    private static final String PASSWORD = "correct horse";
    private static final int SESSION_MS = 40_000;

    @TempDir
    private static Path dir;

    private static Path password;
    private static EmbeddedCluster nodes;
    /** What was said before there were users. */
    private static CliRun early;

    private static CliRun first;

    private final List<ZooKeeper> clients = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        nodes = new EmbeddedCluster(dir, Map.of(Settings.HTTP_ADMIN_KEY, KEY, Settings.HTTP_PASSWORD_ROUNDS, "10000"));
        password = Files.writeString(dir.resolve("password"), PASSWORD + "\n");
        Path key = Files.writeString(dir.resolve("key"), KEY + "\n");
        String[] add = {
            "users", "add", "ann", "--role", "admin", "--password-file", password.toString(), "--api", nodes.api()
        };
        String[] withKey = {"--admin-key-file", key.toString()};
        early = CliRun.of("access", "close", "--yes", "--api", nodes.api());
        Waiting.until("all servers have said that they know users", () -> {
            first = CliRun.of(joined(add, withKey));
            return first.exitCode() != ExitCode.CONFLICT;
        });
        assertThat(first.exitCode()).as(first.err()).isZero();
    }

    @AfterAll
    static void stop() throws Exception {
        nodes.close();
    }

    @AfterEach
    void leave() throws Exception {
        for (ZooKeeper client : clients) {
            client.close();
        }
        ann("", "roles", "set", "anonymous", "--no-rules");
        ann("", "roles", "remove", "anonymous");
    }

    private static String[] joined(String[] words, String... more) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    private static CliRun ann(String typed, String... words) {
        return by("ann", typed, words);
    }

    private static CliRun by(String user, String typed, String... words) {
        String own = words[0].equals("users") ? "--own-password-file" : "--password-file";
        String[] who = {"--api", nodes.api(), "--user", user, own, password.toString()};
        return CliRun.withInput(typed, joined(words, who));
    }

    private ZooKeeper connect(int server) throws Exception {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        ZooKeeper client = new ZooKeeper(nodes.clients(server), SESSION_MS, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.complete(null);
            }
        });
        clients.add(client);
        Waiting.get(connected);
        return client;
    }

    /** What its server does from now on is as new as all that was answered before. */
    private static void sync(ZooKeeper client) throws Exception {
        CompletableFuture<Integer> synced = new CompletableFuture<>();
        client.sync("/", (code, path, context) -> synced.complete(code), null);
        Waiting.get(synced);
    }

    private static void expectRefused(ZooKeeper client) throws Exception {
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
    void without_users_it_would_shut_out_everybody() {
        assertThat(early.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(early.err()).contains("no users exist", "latchkey users add NAME --role admin");
    }

    @Test
    void who_makes_the_first_user_is_told_what_is_still_open() {
        assertThat(first.err())
                .contains("latchkey login --api " + nodes.api(1))
                .contains("the client port is still open")
                .contains("latchkey access close --api " + nodes.api(1));
        assertThat(ann("", "users", "add", "ben", "--role", "viewer", "--password-file", password.toString())
                        .err())
                .contains("the client port is still open")
                .doesNotContain("latchkey login");
        assertThat(ann("", "access", "explain", "ben", "write", "orders/a").err())
                .contains("on the client port, unauthenticated clients can also read and write all configuration");
    }

    @Test
    void connected_clients_feel_it_at_once_on_all_servers_and_get_back_what_they_had() throws Exception {
        List<ZooKeeper> strangers = new ArrayList<>();
        for (int server = 1; server <= 3; server++) {
            strangers.add(connect(server));
        }
        strangers.get(1).create("/mine", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        ZooKeeper known = connect(2);
        known.addAuthInfo("digest", ("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        expectServed(known);

        CliRun shown = ann("", "access", "close", "--dry-run");
        assertThat(shown.exitCode()).as(shown.err()).isZero();
        for (ZooKeeper stranger : strangers) {
            assertThat(shown.out()).contains("0x" + Long.toHexString(stranger.getSessionId()));
            expectServed(stranger);
        }
        assertThat(shown.out())
                .containsPattern("2 +127.0.0.1:\\d+ +0x[0-9a-f]+ +/mine")
                .doesNotContain(Long.toHexString(known.getSessionId()))
                .contains("nothing was changed");
        CliRun unconfirmed = ann("no\n", "access", "close");
        assertThat(unconfirmed.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(unconfirmed.err())
                .contains("Requests from 3 connected clients will be denied", "nothing was changed");
        expectServed(strangers.get(0));
        assertThat(ann("", "access", "status").exitCode()).isEqualTo(ExitCode.NOT_ALLOWED);

        assertThat(ann("yes\n", "access", "close").exitCode()).isZero();
        for (ZooKeeper stranger : strangers) {
            expectRefused(stranger);
        }
        expectServed(known);
        assertThat(known.exists("/mine", false))
                .as("stays until its session ends")
                .isNotNull();
        CliRun status = ann("", "access", "status");
        assertThat(status.exitCode()).isZero();
        assertThat(status.out()).contains("requires authentication", "/mine");
        assertThat(ann("", "access", "close", "--yes").out()).contains("already requires authentication");

        CliRun opened = ann("", "access", "open", "--yes", "-o", "json");
        assertThat(opened.out()).contains("\"open\" : true", "\"changed\" : true");
        for (ZooKeeper stranger : strangers) {
            expectServed(stranger);
        }
        assertThat(ann("", "roles", "list").out()).doesNotContain(AnonymousAccessPolicy.BACKUP_ROLE);
        assertThat(ann("", "roles", "remove", "anonymous").err()).contains("already has its default rules");
    }

    /** Whoever opens the port again gives no more than there was. */
    @Test
    void rules_of_ones_own_come_back_as_they_were() throws Exception {
        assertThat(ann("", "roles", "set", "anonymous", "read config:orders").exitCode())
                .isZero();
        assertThat(ann("", "access", "close", "--yes", "-o", "json").out())
                .contains("\"open\" : false", "\"rulesWhenOpen\" : [ \"read config:orders\" ]");
        assertThat(ann("", "roles", "list").out())
                .containsPattern(AnonymousAccessPolicy.BACKUP_ROLE + " +own +read config:orders")
                .containsPattern("anonymous +own +-");
        assertThat(ann("", "access", "open", "--dry-run").out()).contains("nothing was changed", "read config:orders");
        assertThat(ann("", "access", "open", "--yes").out()).contains("can read config:orders");
        assertThat(ann("", "roles", "list").out())
                .containsPattern("anonymous +own +read config:orders")
                .doesNotContain(AnonymousAccessPolicy.BACKUP_ROLE);
        assertThat(ann("", "access", "open").out()).contains("is already open");
    }

    /** What either command leaves behind when it dies between its two steps. */
    @Test
    void half_a_change_leaves_the_port_no_more_open_than_it_was() throws Exception {
        ann("", "roles", "set", "anonymous", "read config:orders");
        ann("", "roles", "set", AnonymousAccessPolicy.BACKUP_ROLE, "read config:", "write config:"); // of another time
        assertThat(ann("", "access", "close", "--yes").exitCode()).isZero();
        assertThat(ann("", "access", "open", "--yes").out()).contains("can read config:orders");
        ann("", "roles", "set", "anonymous", "--no-rules");
        CliRun unknown = ann("", "access", "open", "--yes");
        assertThat(unknown.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(unknown.err()).contains("latchkey roles set anonymous");
        expectRefused(connect(1));
    }

    @Test
    void who_has_not_all_rights_is_told_what_is_missing_and_nothing_changes() throws Exception {
        ann("", "roles", "set", "keeper", "administer server", "read server");
        ann("", "users", "add", "eve", "--role", "keeper", "--password-file", password.toString());
        CliRun refused = by("eve", "", "access", "close", "--yes");
        assertThat(refused.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(refused.err()).contains("is still open", "eve cannot grant", "role admin");
        expectServed(connect(3));
        ann("", "roles", "set", "anonymous", "read config:orders");
        ann("", "access", "close", "--yes");
        CliRun shut = by("eve", "", "access", "open", "--yes");
        assertThat(shut.exitCode()).as(shut.out()).isEqualTo(ExitCode.FAILED);
        assertThat(shut.err()).contains("may still require authentication", "role admin");
        ann("", "access", "open", "--yes");
    }

    @Test
    void servers_that_were_not_asked_are_named() throws Exception {
        connect(3);
        CliRun one = CliRun.of(
                "access", "status", "--api", nodes.api(1), "--user", "ann", "--password-file", password.toString());
        assertThat(one.err()).contains("server 2, 3 was not queried");
        assertThat(ann("", "access", "status").err()).doesNotContain("not queried");
    }
}
