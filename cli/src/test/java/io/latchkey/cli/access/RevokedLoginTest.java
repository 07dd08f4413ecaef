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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Revoking a login lists the application tokens that survive it, or revokes them too. */
@Tag("e2e")
class RevokedLoginTest {
    private static final String KEY = "the admin key of this test";

    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource({"logout,false", "logout,true", "tokens,false", "tokens,true"})
    void only_tokens_created_or_rotated_since_the_login_are_listed(String command, boolean withTokens)
            throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(
                dir.resolve("data"), Map.of(Settings.HTTP_ADMIN_KEY, KEY, Settings.HTTP_PASSWORD_ROUNDS, "10000"))) {
            String password =
                    Files.writeString(dir.resolve("password"), "correct horse").toString();
            String key = Files.writeString(dir.resolve("key"), KEY).toString();
            String logins = dir.resolve("logins").toString();
            server.runOk(
                    "users", "add", "ann", "--role", "admin", "--password-file", password, "--admin-key-file", key);
            server.runOk(
                    "tokens", "create", "earlier", "--role", "service", "--user", "ann", "--password-file", password);
            String shared =
                    id(server.runOk("tokens", "create", "shared", "--role", "service", "--admin-key-file", key));
            String old =
                    id(server.runOk("tokens", "create", "old-secret", "--role", "service", "--admin-key-file", key));
            server.runOk("tokens", "rotate", old, "--user", "ann", "--password-file", password);
            server.runOk("login", "--user", "ann", "--password-file", password, "--login-file", logins);
            server.runOk("tokens", "create", "billing", "--role", "service", "--login-file", logins);
            server.runOk("tokens", "create", "foreign", "--role", "service", "--admin-key-file", key);
            server.runOk("tokens", "rotate", shared, "--login-file", logins);
            for (String id : List.of(shared, old)) { // The overlap keeps the login's secret valid.
                server.runOk("tokens", "rotate", id, "--admin-key-file", key);
            }
            List<String> words = new ArrayList<>(List.of(command));
            if (command.equals("tokens")) {
                words.addAll(List.of("revoke", id(Files.readString(Path.of(logins)))));
            }
            words.addAll(List.of("--login-file", logins));
            if (withTokens) {
                words.add("--with-tokens");
            }

            CliRun run = server.run(words.toArray(String[]::new));

            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(run.err())
                    .contains("billing", "rotated since the login stay valid: shared (" + shared + ");")
                    .doesNotContain("earlier", "foreign", "old-secret");
            String remaining =
                    server.run("tokens", "list", "--admin-key-file", key).out();
            assertThat(remaining).contains("earlier", "foreign", "shared");
            assertThat(remaining.contains("billing")).isEqualTo(!withTokens);
        }
    }

    private static String id(String textWithSecret) {
        return textWithSecret.replaceFirst("(?s).*?lk_(\\w{8})_.*", "$1");
    }
}
