package io.latchkey.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.server.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Offboarding lists a user's scheduled releases, and can abort them. */
@Tag("e2e")
class UserRolloutsTest {
    private static final String KEY = "the admin key of this test";

    @TempDir
    private static Path dir;

    private static EmbeddedServer server;
    private static String password;

    @BeforeAll
    static void start() throws Exception {
        server = new EmbeddedServer(
                dir.resolve("data"), Map.of(Settings.HTTP_ADMIN_KEY, KEY, Settings.HTTP_PASSWORD_ROUNDS, "10000"));
        password = Files.writeString(dir.resolve("password"), "correct horse\n").toString();
        String key = Files.writeString(dir.resolve("key"), KEY + "\n").toString();
        for (String name : List.of("ann", "ben", "cleo")) {
            server.runOk("users", "add", name, "--role", "admin", "--password-file", password, "--admin-key-file", key);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    /** Returns the standard output and error of a command that must succeed. */
    private static String run(String user, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of(
                "--user", user, words[0].equals("users") ? "--own-password-file" : "--password-file", password));
        CliRun run = server.run(all.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out() + run.err();
    }

    private static void schedule(String user, String key) {
        run(user, "put", key, "1");
        run(user, "put", key, "2", "--at", "8h");
    }

    @Test
    void disabling_a_user_lists_the_schedules_and_leaves_them_active() {
        schedule("ben", "billing/rate");

        assertThat(run("ann", "users", "set", "ben", "--disable"))
                .contains("billing 1 (scheduled)", "latchkey rollout abort");
        assertThat(run("ann", "rollout", "list", "billing"))
                .contains("scheduled")
                .doesNotContain("aborted");
    }

    @Test
    void dry_run_lists_the_affected_schedules_without_aborting_them() {
        schedule("ann", "preview/banner");

        assertThat(run("ann", "users", "sign-out", "ann", "--disable", "--abort-rollouts", "--dry-run"))
                .contains("sign out and disable ann", "would be aborted", "preview 1 (scheduled)");
        assertThat(run("ann", "rm", "preview", "--recursive", "--dry-run"))
                .contains("rollout 1 (scheduled) ends with the namespace");
        assertThat(run("ann", "rollout", "list", "preview")).doesNotContain("aborted");
    }

    @Test
    void abort_rollouts_option_aborts_only_the_schedules_of_the_removed_user() {
        schedule("cleo", "orders/banner");
        schedule("ann", "shop/banner");

        assertThat(run("ann", "users", "remove", "cleo", "--abort-rollouts"))
                .contains("orders 1")
                .doesNotContain("shop");
        assertThat(run("ann", "rollout", "list", "orders")).contains("aborted");
        assertThat(run("ann", "rollout", "list", "shop")).doesNotContain("aborted");
    }
}
