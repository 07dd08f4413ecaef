package io.latchkey.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedCluster;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code access status} takes each server's {@code client.signInRequired} into account. */
@Tag("e2e")
class SignInRequiredStatusTest {
    private static final String KEY = "the admin key of this test";

    @TempDir
    Path dir;

    @Test
    void port_requires_authentication_only_while_every_server_reports_the_setting() throws Exception {
        String key = Files.writeString(dir.resolve("key"), KEY).toString();
        String password =
                Files.writeString(dir.resolve("password"), "correct horse").toString();
        try (EmbeddedCluster cluster = new EmbeddedCluster(
                dir,
                Map.of(
                        Settings.HTTP_ADMIN_KEY,
                        KEY,
                        Settings.HTTP_PASSWORD_ROUNDS,
                        "10000",
                        Settings.CLIENT_SIGN_IN_REQUIRED,
                        "true"))) {
            String api = cluster.api(1);
            String[] add = {
                "users",
                "add",
                "ann",
                "--role",
                "admin",
                "--password-file",
                password,
                "--admin-key-file",
                key,
                "--api",
                api
            };
            CliRun added = CliRun.of(add);
            assertThat(added.exitCode()).as(added.err()).isZero();
            CliRun.of("roles", "set", "anonymous", "read public/", "--admin-key-file", key, "--api", api);
            String[] status = {"access", "status", "--admin-key-file", key, "--api", api};

            CliRun closed = CliRun.of(status);
            assertThat(closed.exitCode()).as(closed.err()).isZero();
            assertThat(closed.out()).contains("the client port requires authentication");

            cluster.stop(3);
            Waiting.until("the stopped server is listed", () -> {
                CliRun open = CliRun.of(status);
                return open.exitCode() == ExitCode.NOT_ALLOWED && open.out().contains("open on server 3 (");
            });
        }
    }
}
