package io.latchkey.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.BackgroundCommand;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.LatchkeyCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.AccessToken;
import io.latchkey.server.ProcessContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Long-running commands follow their token file, and {@code LATCHKEY_TOKEN} is the last credential. */
@Tag("e2e")
class TokenFileTest {
    @TempDir
    private Path dir;

    private final List<BackgroundCommand> commands = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private EmbeddedServer server;
    private Path key;
    private Path file;
    private String first;

    @BeforeEach
    void startServer() throws Exception {
        server = new EmbeddedServer(dir.resolve("data"), Map.of());
        key = Files.copy(dir.resolve("data/admin.key"), dir.resolve("key"));
        file = dir.resolve("token");
        admin("users add ann --role admin --password-file " + key);
        admin("put shop/first 1");
        first = admin("tokens create shop --role service");
        replace(first);
    }

    @AfterEach
    void stop() throws Exception {
        for (BackgroundCommand command : commands) {
            command.stop();
        }
        server.close();
    }

    private String admin(String line) {
        return server.runOk((line + " --token-file " + key).split(" "));
    }

    private JsonNode query(String line) {
        try {
            return Json.parse(admin(line + " -o json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void replace(String content) throws IOException {
        Files.move(Files.writeString(dir.resolve("new"), content), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private BackgroundCommand start(String line, String ready) throws Exception {
        BackgroundCommand command = new BackgroundCommand(
                line.replaceFirst("( -- |$)", " --token-file " + file + "$1").split(" "));
        commands.add(command);
        command.awaitOutput(ready);
        return command;
    }

    private List<BackgroundCommand> startReaders() throws Exception {
        return List.of(
                start("watch shop --api " + server.api(), "Ctrl-C"),
                start("sync shop " + dir.resolve("conf") + " --api " + server.api(), "Ctrl-C"));
    }

    private static void awaitOutput(List<BackgroundCommand> readers, String text) throws Exception {
        for (BackgroundCommand reader : readers) {
            reader.awaitOutput(text);
        }
    }

    private void assertUninterrupted(List<BackgroundCommand> readers, String newKey) throws Exception {
        admin("put shop/" + newKey + " 1");
        for (BackgroundCommand reader : readers) {
            Waiting.until("the change arrives", () -> reader.unread().matches("(?s).*(expired|" + newKey + ").*"));
            assertThat(reader.unread()).containsOnlyOnce(newKey).doesNotContain("retrying", "reconnected", "lk_");
        }
    }

    @Test
    void commands_continue_across_rotations() throws Exception {
        List<BackgroundCommand> readers = startReaders();
        start("lock job --session 40s --server " + server.clientAddress() + " -- sleep 600", "");
        Waiting.until("the lock is held", () -> query("locks").findValue("token") != null);
        JsonNode fencingToken = query("locks").findValue("token");
        for (String newKey : List.of("second", "third")) {
            String secret = admin("tokens rotate shop");
            assertThatThrownBy(() -> admin("tokens end-overlap shop")).hasMessageContaining("--yes");
            replace(secret);
            Waiting.until(
                    "the session moves",
                    () -> query("tokens list").findPath("sessions").asInt() == 0);
            admin("tokens end-overlap shop");
            assertUninterrupted(readers, newKey);
        }
        assertThat(query("locks").findValue("token")).isEqualTo(fencingToken);
    }

    @Test
    void an_unusable_file_changes_nothing() throws Exception {
        List<BackgroundCommand> readers = startReaders();
        String wrong = AccessToken.of(first.substring(3, 11), "x".repeat(43)).text();
        for (String content : List.of("", first.substring(0, 30), wrong)) {
            replace(content);
            awaitOutput(readers, "keeps its current access token");
            assertUninterrupted(readers, "key" + content.length());
        }
    }

    @Test
    void another_token_replaces_the_registration_of_sync() throws Exception {
        List<BackgroundCommand> readers = startReaders();
        String other = admin("tokens create other --role service");
        replace(other);
        Waiting.until(
                "sync registers again", () -> query("delivery shop").toString().contains(other.substring(3, 11)));
        assertThat(query("delivery shop").path("clients")).hasSize(1);
        admin("tokens revoke " + first.substring(3, 11));
        assertUninterrupted(readers, "second");
    }

    @Test
    void commands_recover_from_an_expired_secret() throws Exception {
        List<BackgroundCommand> readers = startReaders();
        admin("tokens rotate shop --overlap 0s");
        awaitOutput(readers, "retrying");
        admin("put shop/second 1");
        replace(admin("tokens create other --role service"));
        awaitOutput(readers, "second");
    }

    private CliRun run(String line) {
        String[] words = line.split(" ");
        ProcessContext context =
                new ProcessContext(environment, "", dir, InputStream.nullInputStream(), List::of, action -> {});
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = LatchkeyCommand.commandLine(context, words)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
        return new CliRun(exitCode, out.toString(), err.toString());
    }

    private void assertSucceeds(String... lines) {
        for (String line : lines) {
            CliRun result = run(line);
            assertThat(result.exitCode()).as("%s: %s", line, result.err()).isZero();
        }
    }

    @Test
    void the_variable_applies_only_without_another_credential() throws Exception {
        environment.putAll(Map.of("LATCHKEY_API", server.api(), "HOME", dir.toString(), "LATCHKEY_TOKEN", first));
        assertSucceeds("users list", "tokens create by-admin-key --role admin", "lock job --session 40s -- true");

        // The server keeps its key while the file is unusable. It would regenerate a deleted file.
        Files.writeString(dir.resolve("data/admin.key"), "");
        assertSucceeds("get shop/first", "users list --admin-key-file " + key);
        CliRun.assertFails(run("users list"), ExitCode.FAILED, "administer");

        environment.put("LATCHKEY_TOKEN", "lk_unknown");
        assertSucceeds("login --user ann --password-file " + key, "put shop/first 2", "lock job --session 40s -- true");
    }
}
