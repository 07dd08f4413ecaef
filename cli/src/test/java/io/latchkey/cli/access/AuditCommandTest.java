package io.latchkey.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries the audit log by key, action and time. */
class AuditCommandTest {
    private static final String KEY = "the administrator's own key";

    @TempDir
    private static Path dir;

    private static EmbeddedServer server;
    private static Path password;

    @BeforeAll
    static void start() throws Exception {
        server = new EmbeddedServer(
                dir.resolve("data"), Map.of(Settings.HTTP_ADMIN_KEY, KEY, Settings.HTTP_PASSWORD_ROUNDS, "10000"));
        password = Files.writeString(dir.resolve("password"), "correct horse\n");
        String key = Files.writeString(dir.resolve("key"), KEY + "\n").toString();
        String file = password.toString();
        server.runOk("users", "add", "ann", "--role", "admin", "--password-file", file, "--admin-key-file", key);
        assertThat(run("put", "orders/pool.max", "1").exitCode()).isZero();
        assertThat(run("put", "orders/db/url", "1").exitCode()).isZero();
        assertThat(run("rm", "orders/db/url").exitCode()).isZero();
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static CliRun run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--user", "ann", "--password-file", password.toString()));
        return server.run(all.toArray(String[]::new));
    }

    private static List<String> query(String... filter) {
        List<String> arguments = new ArrayList<>(List.of("audit"));
        arguments.addAll(List.of(filter));
        CliRun run = run(arguments.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out()
                .lines()
                .skip(1)
                .map(line -> line.replaceFirst(".* http +(.*?) +done +HTTP API \\(latchkey-cli.*", "$1")
                        .replaceAll(" +", " "))
                .toList();
    }

    @Test
    void audit_filters_by_key_action_and_time() {
        String created = "make config:orders/db/url";
        String deleted = "delete config:orders/db/url";
        assertThat(query("orders/db/url")).containsExactly(deleted, created);
        assertThat(query("orders/db/")).containsExactly(deleted, created);
        assertThat(query("orders")).contains(deleted, created, "make config:orders/pool.max");
        assertThat(query("orders", "--action", "delete", "--since", "1h")).containsExactly(deleted);
        assertThat(query("orders", "--since", "2020-01-01", "--until", "2020-01-02 18:30"))
                .isEmpty();
        assertThat(query("orders", "--until", "2020-01-01T00:00:00Z")).isEmpty();
        assertThat(query("orders/db/", "--since", "2020-01-01T08:00:00+08:00")).hasSize(2);
    }

    @Test
    void the_table_names_the_keys_of_a_gray_release_and_a_revoked_token() {
        assertThat(run("put", "trial/a", "0").exitCode()).isZero();
        assertThat(run("gray", "start", "trial/a", "1", "--percent", "10").exitCode())
                .isZero();
        assertThat(run("gray", "abort", "trial", "1").exitCode()).isZero();
        assertThat(query("trial/a", "--action", "abort")).containsExactly("abort gray release 1 of config:trial (a)");

        String id = run("tokens", "create", "ci", "--role", "viewer").out().split("_", 3)[1];
        assertThat(run("tokens", "revoke", id).exitCode()).isZero();
        assertThat(query("--action", "revoke")).containsExactly("revoke token " + id + " (ci)");
    }

    @Test
    void invalid_time_action_or_option_is_reported_with_advice() {
        CliRun time = run("audit", "--until", "yesterday");
        assertThat(time.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(time.err()).contains("invalid time 'yesterday'; use an age such as 2d");
        assertThat(run("audit", "--action", "remove").err()).contains("valid actions: make, change, delete");
        assertThat(run("audit", "--key", "orders/pool.max").err()).contains("as an argument, without --key");
    }
}
