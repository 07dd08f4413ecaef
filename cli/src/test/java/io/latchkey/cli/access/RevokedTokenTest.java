package io.latchkey.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.LatchkeyCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Commands that are waiting when their access token is revoked report the revocation. */
@Tag("e2e")
class RevokedTokenTest {
    private static final String KEY = "the admin key of this test";

    @TempDir
    private static Path dir;

    private static EmbeddedServer server;
    private static String password;

    @BeforeAll
    static void start() throws Exception {
        server = new EmbeddedServer(dir.resolve("data"), Map.of(Settings.HTTP_ADMIN_KEY, KEY));
        password = Files.writeString(dir.resolve("password"), "correct horse\n").toString();
        String key = Files.writeString(dir.resolve("key"), KEY + "\n").toString();
        server.runOk("users", "add", "ann", "--role", "admin", "--password-file", password, "--admin-key-file", key);
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static String asAdmin(String command) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of("--user", "ann", "--password-file", password));
        return server.runOk(words.toArray(String[]::new));
    }

    private static JsonNode createToken(String name) throws Exception {
        return Json.parse(asAdmin("tokens create " + name + " --role admin -o json"));
    }

    /** Runs a command with a new token, revokes that once the command is waiting, and returns the command's output. */
    private static String revokeDuring(Predicate<String> isWaiting, String... words) throws Exception {
        JsonNode token = createToken(words[0]);
        Path file = Files.writeString(dir.resolve(words[0]), token.path("token").asText());
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(1, List.of("--token-file", file.toString()));
        StringWriter output = new StringWriter();
        CommandLine line = CliRun.commandLine(InputStream.nullInputStream())
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true));
        FutureTask<Integer> command = new FutureTask<>(() -> LatchkeyCommand.execute(line, all.toArray(String[]::new)));
        new Thread(command).start();
        Waiting.until("the command is waiting", () -> command.isDone() || isWaiting.test(output.toString()));

        asAdmin("tokens revoke " + token.path("id").asText());

        assertThat(command.get(2, TimeUnit.MINUTES)).as(output::toString).isEqualTo(ExitCode.FAILED);
        return output.toString();
    }

    @Test
    void watch_reports_the_revocation_instead_of_a_change() throws Exception {
        asAdmin("put shop/max 1");

        String output = revokeDuring(printed -> printed.contains("watching"), "watch", "shop", "--api", server.api());

        assertThat(output).contains("revoked").doesNotContain("refused", "retrying");
    }

    @Test
    void waiting_lock_command_reports_the_revocation_instead_of_a_timeout() throws Exception {
        ClientOptions options = ClientOptions.builder(server.clientAddress())
                .token(createToken("holder").path("token").asText())
                .connectTimeout(Duration.ofMinutes(2))
                .sessionTimeout(Duration.ofSeconds(40))
                .build();
        try (LockClient holder = LockClient.connect(options)) {
            holder.lock("job").acquire();

            String output = revokeDuring(
                    printed -> asAdmin("locks job -o json").matches("(?s).*\"waiting\" ?: 1.*"),
                    "lock",
                    "job",
                    "--server",
                    server.clientAddress(),
                    "--session",
                    "40s",
                    "--",
                    "true");

            assertThat(output).contains("revoked").doesNotContain("timed out");
        }
    }
}
