package io.latchkey.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.LatchkeyCommand;
import io.latchkey.server.ProcessContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests which commands send the admin key, using a stub server that records each request. */
class AdminKeyOptionTest {
    /** The fields of all responses that the commands read. */
    private static final String LOCK = """
            {"total": 1, "complete": true, "nowMs": 1, "knownSinceMs": 1, "deadlocks": 0, "certainDeadlocks": 0,
             "locks": [{"path": "/locks/a", "name": "a", "kind": "LOCK", "held": 1, "waiting": 0, "queue": [], "holders": [
              {"entry": "x", "mode": "MUTEX", "session": "0x1", "token": "1", "sinceMs": 1, "owner": "o"}]}],
             "path": "/locks/a", "name": "a", "entry": "x", "token": "1", "session": "0x1", "owner": "o", "held": true,
             "author": "", "from": "", "reason": "", "timeMs": 1, "sessionClosed": false, "otherHolders": 0,
             "releases": 0, "changed": 0, "memoryBytes": 0, "irreversible": [],
             "leader": 1, "epoch": 1, "version": 0, "zxid": "0", "changing": false, "members": [
              {"serverId": 1, "kind": "VOTER", "role": "LEADING", "state": "up", "signInRequired": false},
              {"serverId": 4, "kind": "VOTER", "role": "FOLLOWING", "state": "up", "signInRequired": false},
              {"serverId": 5, "kind": "NONE", "role": "FOLLOWING", "state": "up", "signInRequired": false}]}
            """;

    @TempDir
    Path dir;

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private HttpServer server;
    /** If set, the stub requires a key and reports this path as the key file. */
    private volatile @Nullable Path keyFile;

    private volatile String type = "urn:latchkey:problem:admin-key-required";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        sent.add(exchange.getRequestMethod() + " "
                + exchange.getRequestHeaders().getOrDefault("Authorization", List.of())
                + exchange.getRequestHeaders().getOrDefault("Latchkey-Author", List.of()));
        boolean rejects = keyFile != null && !exchange.getRequestHeaders().containsKey("Authorization");
        String text = rejects
                ? "{\"type\": \"" + type + "\", \"title\": \"\", \"status\": 0, \"detail\": \"no key\", \"keyFile\": \""
                        + keyFile + "\"}"
                : LOCK;
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(rejects ? 401 : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private CliRun run(Map<String, String> environment, String... arguments) {
        ProcessContext context = new ProcessContext(
                environment,
                "the user",
                dir,
                InputStream.nullInputStream(),
                () -> List.of("no-such-java"),
                action -> {});
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine root = LatchkeyCommand.commandLine(context, arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true));
        return new CliRun(root.execute(arguments), out.toString(), err.toString());
    }

    private Map<String, String> environment(Path key) {
        return Map.of(
                "LATCHKEY_API",
                "http://127.0.0.1:" + server.getAddress().getPort(),
                "LATCHKEY_ADMIN_KEY_FILE",
                key.toString());
    }

    @Test
    void only_membership_transfer_and_force_release_commands_send_the_admin_key() throws Exception {
        Map<String, String> environment = environment(Files.writeString(dir.resolve("key"), "open sesame, please\n"));
        for (String command : List.of(
                "members add 4=d:1",
                "members set 1=a:1",
                "members remove 4",
                "leader transfer",
                "leader transfer --to 2")) {
            assertThat(run(environment, command.split(" ")).exitCode())
                    .as(command)
                    .isZero();
        }
        assertThat(sent).hasSize(6).allSatisfy(s -> assertThat(s).contains("[Bearer open sesame, please]"));
        sent.clear();
        assertThat(run(environment, "locks", "a", "--force-release", "--reason", "x", "--yes")
                        .exitCode())
                .isZero();
        assertThat(sent).containsExactly("GET [][]", "POST [Bearer open sesame, please][the%20user]");
        sent.clear();
        for (String command : List.of("put a/b c", "members", "leader", "locks")) {
            run(environment, command.split(" "));
        }
        assertThat(sent).hasSizeGreaterThanOrEqualTo(4).noneMatch(s -> s.contains("Bearer"));
    }

    @Test
    void key_file_named_by_the_server_is_sent_only_if_it_contains_a_generated_key() throws Exception {
        Map<String, String> environment =
                Map.of("LATCHKEY_API", environment(dir).get("LATCHKEY_API"));
        Path file = dir.resolve("admin.key");
        keyFile = file;
        String key = "latchkey-admin-" + "x".repeat(43);
        for (String other : List.of("a password", key + "y", key + "\nmore", "")) {
            Files.writeString(file, other);
            CliRun rejected = run(environment, "leader", "transfer");
            assertThat(rejected.exitCode()).as(other).isEqualTo(ExitCode.FAILED);
            assertThat(rejected.err()).contains("no key");
        }
        assertThat(sent).hasSize(4).allMatch(s -> s.equals("POST [][]"));
        Files.writeString(file, key + "\n");
        assertThat(run(environment, "leader", "transfer").exitCode()).isZero();
        assertThat(sent.get(5)).contains("[Bearer " + key + "]");
    }

    @Test
    void check_before_a_bulk_operation_fails_over_and_uses_the_credentials_of_the_write() throws Exception {
        keyFile = Files.writeString(dir.resolve("admin.key"), "latchkey-admin-" + "x".repeat(43));
        type = "urn:latchkey:problem:sign-in-required";
        server.createContext("/disconnects/", HttpExchange::close);
        String api = "http://127.0.0.1:" + server.getAddress().getPort();

        CliRun check = run(
                Map.of("LATCHKEY_API", api + "/disconnects," + api, "LATCHKEY_TOKEN", "lk_job"),
                "rollback orders --release 1 --dry-run".split(" "));

        assertThat(check.exitCode()).as(check.err()).isZero();
        // The plan that follows the check is a read, which may use the admin key.
        assertThat(sent).filteredOn(request -> request.startsWith("POST")).startsWith("POST [Bearer lk_job][]");
    }

    @Test
    void cluster_commands_fall_back_to_the_local_admin_key_but_put_does_not() throws Exception {
        Map<String, String> environment =
                Map.of("LATCHKEY_API", environment(dir).get("LATCHKEY_API"));
        String key = "latchkey-admin-" + "x".repeat(43);
        keyFile = Files.writeString(dir.resolve("admin.key"), key);
        type = "urn:latchkey:problem:sign-in-required";
        for (String command : List.of("members", "locks", "leader transfer", "members remove 4")) {
            sent.clear();
            assertThat(run(environment, command.split(" ")).exitCode())
                    .as(command)
                    .isZero();
            assertThat(sent).first().asString().endsWith(" [][]");
            assertThat(sent).last().asString().contains("[Bearer " + key + "]");
        }
        CliRun anonymous = run(environment, "put", "orders/a", "1");
        assertThat(anonymous.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(anonymous.err()).contains("latchkey login");
        Files.writeString(dir.resolve("admin.key"), "something else");
        CliRun rejected = run(environment, "members");
        assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(rejected.err()).contains("latchkey login");
    }

    @Test
    void removing_a_non_member_fails_without_sending_a_write() {
        for (String wrong : List.of("9", "5", "4 9")) {
            CliRun rejected = run(
                    Map.of("LATCHKEY_API", environment(dir).get("LATCHKEY_API")),
                    ("members remove " + wrong).split(" "));
            assertThat(rejected.exitCode()).as(wrong).isEqualTo(ExitCode.FAILED);
            assertThat(rejected.err()).contains("[1, 4]");
        }
        assertThat(sent).hasSize(3).allMatch(request -> request.startsWith("GET"));
    }

    @Test
    void invalid_key_file_is_reported_by_name_without_its_content() throws Exception {
        CliRun none = run(environment(dir.resolve("none")), "leader", "transfer");
        assertThat(none.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(none.err()).hasLineCount(1).contains("cannot read the admin key from " + dir.resolve("none"));
        for (String wrong : List.of("", "open\nsesame", "öpen sesame")) {
            CliRun run = run(environment(Files.writeString(dir.resolve("wrong"), wrong)), "leader", "transfer");
            assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(run.err())
                    .contains(dir.resolve("wrong") + " does not contain a valid admin key")
                    .doesNotContain("sesame");
        }
        assertThat(sent).isEmpty();
    }
}
