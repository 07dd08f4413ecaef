package io.latchkey.cli.data;

import static io.latchkey.cli.CliRun.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores keys from a backup into a running server. */
@Tag("e2e")
class BackupKeysTest {
    @TempDir
    static Path dir;

    private static EmbeddedServer server;

    @BeforeAll
    static void start() throws Exception {
        server = new EmbeddedServer(dir.resolve("data"));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static String backup(String name) {
        String file = dir.resolve(name).toString();
        server.runOk("backup", file);
        return file;
    }

    @Test
    void namespace_restore_aborts_rollouts_and_schedules_even_if_no_value_differs() {
        server.runOk("put", "same/max", "1");
        String file = backup("same.backup");
        server.runOk("rollout", "start", "same/max", "2", "--detach");
        server.runOk("put", "same/min", "2", "--at", "1h");

        assertThat(server.run("restore", file, "--only", "same", "--dry-run").err())
                .contains("would end rollout 1", "would end rollout 2");
        server.runOk("restore", file, "--only", "same/max");
        CliRun run = server.run("restore", file, "--only", "same");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.err()).containsOnlyOnce("same rollout 1 is").containsOnlyOnce("same rollout 2 is");
        assertThat(server.runOk("rollout", "list", "same")).containsPattern("(?s)2 +aborted.*1 +aborted");
    }

    @Test
    void restoring_a_key_reports_the_rollout_that_it_supersedes() {
        server.runOk("put", "differs/max", "1");
        String file = backup("differs.backup");
        server.runOk("put", "differs/max", "2");
        server.runOk("rollout", "start", "differs/max", "3", "--detach");

        assertThat(server.run("restore", file, "--only", "differs/max").err())
                .containsOnlyOnce("differs rollout 1 is superseded");
    }

    @Test
    void single_key_is_restored_and_the_restore_can_be_rolled_back() {
        server.runOk("put", "shop/pool", "20\n");
        server.runOk("put", "shop/pool.size", "1");
        String file = backup("key.backup");
        server.runOk("put", "shop/pool", "30\n");
        server.runOk("put", "shop/pool.size", "2");

        String dry = server.runOk("restore", file, "--only", "shop/pool", "--dry-run");
        assertThat(dry)
                .contains("--- shop/pool version 2", "+++ shop/pool backup", "-30\n+20\n", "nothing was changed")
                .doesNotContain("pool.size");
        assertThat(server.runOk("get", "shop/pool")).isEqualTo("30\n");

        assertThat(server.runOk("restore", file, "--only", "shop/pool", "-m", "too much"))
                .contains("shop release 5", "1 key", "latchkey rollback shop --release 5\n");
        assertThat(server.runOk("get", "shop/pool")).isEqualTo("20\n");
        assertThat(server.runOk("get", "shop/pool.size")).isEqualTo("2\n");
        assertThat(server.runOk("releases", "shop")).contains("too much");
        server.runOk("rollback", "shop", "--release", "5");
        assertThat(server.runOk("get", "shop/pool")).isEqualTo("30\n");
    }

    @Test
    void prefix_or_namespace_is_restored_as_one_release() throws Exception {
        server.runOk("put", "bank/db/url", "a");
        server.runOk("put", "bank/db/user", "b");
        server.runOk("put", "bank/rate", "1");
        String file = backup("folder.backup");
        server.runOk("rm", "bank/db/url");
        server.runOk("put", "bank/db/user", "x");
        server.runOk("put", "bank/db/new", "n");
        server.runOk("put", "bank/rate", "2");

        String[] prune = {"restore", file, "--only", "bank/db/", "--prune", "--dry-run"};
        assertThat(server.runOk(prune))
                .contains("+ bank/db/url", "~ bank/db/user  (version 2)", "- bank/db/new  (version 1)")
                .doesNotContain("rate");
        JsonNode changes = new ObjectMapper()
                .readTree(server.runOk("restore", file, "--only", "bank/db/", "--dry-run", "-o", "json"))
                .path("changes");
        assertThat(changes.toString())
                .contains(
                        "\"key\":\"db/url\",\"version\":0,\"before\":null,\"after\":{\"value\":\"a\"}",
                        "\"before\":{\"value\":\"x\"},\"after\":{\"value\":\"b\"}");

        CliRun prefix = server.run("restore", file, "--only", "bank/db/");
        assertThat(prefix.out()).contains("2 keys changed");
        assertThat(prefix.err()).contains("1 key is missing from", "--prune deletes");
        assertThat(server.runOk("get", "bank/db/new")).isEqualTo("n\n");
        assertThat(server.runOk("get", "bank/rate")).isEqualTo("2\n");
        assertThat(server.runOk("restore", file, "--only", "bank", "--prune")).contains("2 keys changed");
        assertThat(server.runOk("ls", "bank", "--names")).isEqualTo("bank/db/url\nbank/db/user\nbank/rate\n");
        assertThat(server.runOk("get", "bank/rate")).isEqualTo("1\n");
    }

    @Test
    void restore_split_into_several_releases_is_undone_by_one_command() {
        for (String key : new String[] {"a", "b", "c"}) {
            server.runOk("put", "big/" + key, key.repeat(900_000));
        }
        String file = backup("big.backup");
        server.runOk("put", "big/a", "1");
        server.runOk("put", "big/b", "2");
        CliRun run = server.run("restore", file, "--only", "big");
        assertThat(run.err()).contains("big: the change is too large for one release and is split into 2 releases");
        assertThat(run.out()).contains("latchkey rollback big --release 7,6\n");
        assertThat(server.runOk("rollback", "big", "--release", "7,6")).contains("release 8, 1", "release 9, 1");
        assertThat(server.runOk("get", "big/a") + server.runOk("get", "big/b")).isEqualTo("1\n2\n");
    }

    @Test
    void invalid_restore_arguments_are_rejected_and_change_nothing() throws Exception {
        server.runOk("put", "odd/db/url", "1");
        String file = backup("odd.backup");
        assertFails(server.run("restore", file, "--only", "none"), ExitCode.NOT_FOUND, "no namespace 'none'", "odd");
        assertFails(
                server.run("restore", file, "--only", "odd/db"),
                ExitCode.NOT_FOUND,
                "no key odd/db; it contains db/url");
        assertFails(server.run("restore", file, "--only", ""), ExitCode.USAGE, "is not a valid namespace");
        assertFails(server.run("restore", file, "--only", "odd/db/url", "--prune"), ExitCode.USAGE, "is a key");
        assertFails(
                server.run("restore", file, "--only", "odd", "--replace"),
                ExitCode.USAGE,
                "--replace applies to the data directory");
        assertFails(CliRun.of("restore", file, "--dry-run"), ExitCode.USAGE, "requires --only");
        Path broken = Files.write(dir.resolve("broken"), new byte[] {1, 2, 3});
        assertFails(server.run("restore", broken.toString(), "--only", "odd"), ExitCode.FAILED, broken.toString());
        assertThat(server.runOk("releases", "odd").lines())
                .as("the header and one release")
                .hasSize(2);
    }
}
