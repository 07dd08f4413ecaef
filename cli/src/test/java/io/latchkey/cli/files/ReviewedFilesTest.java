package io.latchkey.cli.files;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the file commands on a namespace that requires review. */
@Tag("e2e")
class ReviewedFilesTest {
    private static final String KEY = "the administrator's own key";

    @TempDir
    private static Path dir;

    private static EmbeddedServer server;
    private static Path password;
    private static Path files;

    @BeforeAll
    static void start() throws Exception {
        server = new EmbeddedServer(
                dir.resolve("data"), Map.of(Settings.HTTP_ADMIN_KEY, KEY, Settings.HTTP_PASSWORD_ROUNDS, "10000"));
        password = Files.writeString(dir.resolve("password"), "correct horse\n");
        Path key = Files.writeString(dir.resolve("key"), KEY + "\n");
        server.runOk(
                "users",
                "add",
                "ann",
                "--role",
                "admin",
                "--password-file",
                password.toString(),
                "--admin-key-file",
                key.toString());
        files = dir.resolve("files");
        for (String name : List.of("anybody/a", "bank/rate")) {
            Files.createDirectories(files.resolve(name).getParent());
            Files.writeString(files.resolve(name), "2");
        }
        runOk("put", "bank/rate", "1");
        runOk("namespace", "bank", "--review", "true");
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

    private static String runOk(String... arguments) {
        CliRun run = run(arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    @Test
    void dry_run_reports_that_a_review_is_required() {
        String directory = files.resolve("bank").toString();
        assertThat(runOk("import", "bank", directory, "--on-conflict", "overwrite", "--dry-run"))
                .contains("~ bank/rate", "bank: requires a review", "nothing was changed");
        assertThat(runOk("apply", "-f", files.toString(), "--dry-run"))
                .contains("+ anybody/a", "bank: requires a review")
                .doesNotContain("anybody: requires");
        assertThat(runOk("apply", "-f", files.toString(), "--dry-run", "-o", "json"))
                .containsPattern("\"reviewNeeded\" ?: ?false")
                .containsPattern("\"reviewNeeded\" ?: ?true");
        assertThat(runOk(
                        "import",
                        "bank",
                        directory,
                        "--on-conflict",
                        "overwrite",
                        "--dry-run",
                        "--override",
                        "-m",
                        "now"))
                .doesNotContain("review");
        assertThat(runOk("import", "bank", directory, "--on-conflict", "skip", "--dry-run"))
                .as("nothing would be changed")
                .doesNotContain("review");
    }

    @Test
    void no_namespace_changes_if_one_of_them_needs_a_review() {
        CliRun apply = run("apply", "-f", files.toString());
        assertThat(apply.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(apply.err()).contains("bank:", "review");
        assertThat(run("get", "anybody/a").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void a_spring_repository_cannot_bypass_a_review_with_a_profile(@TempDir Path repository) throws Exception {
        Files.writeString(repository.resolve("atm-prod.yml"), "rate: 2");
        Files.writeString(repository.resolve("bank-prod.yml"), "rate: 2");
        CliRun.assertFails(
                run("import", "--from", "spring", repository.toString()), ExitCode.CONFLICT, "bank-prod", "--override");
        assertThat(run("get", "atm-prod/atm-prod.yml").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        runOk("import", "--from", "spring", repository.toString(), "--override", "-m", "migration");
    }

    @Test
    void reviewed_namespace_is_deleted_and_restored_with_override() {
        runOk("put", "vault/rate", "1");
        runOk("namespace", "vault", "--review", "true");
        assertThat(run("rm", "vault", "-r", "--yes").exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(runOk("rm", "vault", "-r", "--yes", "--override", "-m", "moved"))
                .contains("latchkey rollback vault --release 2 --override -m REASON --with-settings\n");
        runOk("rollback", "vault", "--release", "2", "--override", "-m", "WHY", "--with-settings");
        assertThat(runOk("releases", "vault")).contains("ROLLBACK+OVERRIDE");
        assertThat(runOk("release", "vault", "3")).contains("review bypassed by ");
        assertThat(runOk("get", "vault/rate")).isEqualTo("1\n");
        assertThat(run("put", "vault/rate", "2").err()).contains("requires review");
    }
}
