package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.latchkey.cli.support.ClientCredentials;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.TokenStore;
import io.latchkey.server.ProcessContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests the credentials that commands send, using a stub server that records each request. */
class CredentialOptionsTest {
    @TempDir
    Path dir;

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final List<String> paths = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private HttpServer server;
    private URI api;
    private volatile String responseBody = "{\"namespaces\": []}";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        api = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        environment.put("LATCHKEY_API", api.toString());
        environment.put("HOME", dir.toString());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        paths.add(exchange.getRequestURI().getPath());
        sent.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
        exchange.getRequestBody().readAllBytes();
        byte[] body = responseBody.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private CliRun run(String... arguments) {
        ProcessContext context = new ProcessContext(
                environment, "", dir, InputStream.nullInputStream(), () -> List.of("no-such-java"), action -> {});
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine root = LatchkeyCommand.commandLine(context, arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true));
        return new CliRun(root.execute(arguments), out.toString(), err.toString());
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(dir.resolve(name), text).toString();
    }

    @Test
    void credential_options_override_the_environment_which_overrides_a_login() throws IOException {
        TokenStore logins = new TokenStore(dir.resolve(".config/latchkey/logins.json"));
        logins.save(List.of(api), new TokenStore.Login("ann", "a", "lk_kept", null));
        run("ls");
        environment.put("LATCHKEY_TOKEN_FILE", file("token", "lk_environment\n"));
        run("ls");
        run("ls", "--user", "ann", "--password-file", file("password", "pass word \n"));
        assertThat(sent)
                .containsExactly(
                        "Bearer lk_kept", "Bearer lk_environment", new ClientCredentials("ann", "pass word ").header());
        run("ls", "--user", "ann", "--password-file", file("password", "\uFEFFpass word \r\n"));
        assertThat(sent).as("a file saved on Windows").last().isEqualTo(sent.get(2));
        CliRun both = run("ls", "--user", "ann", "--token-file", "x");
        assertThat(both.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(both.err()).contains("cannot be combined");
    }

    @Test
    void password_in_the_server_url_is_not_printed() {
        responseBody = "no JSON";
        CliRun run = run("ls", "--api", "http://ann:hunter2@" + api.getAuthority());
        assertThat(run.err()).contains(api.toString(), "not from Latchkey").doesNotContain("hunter2");
    }

    @Test
    void stored_login_is_per_server_and_readable_only_by_its_owner() throws IOException {
        Path file = dir.resolve("new/logins.json");
        TokenStore logins = new TokenStore(file);
        logins.save(List.of(api), new TokenStore.Login("ann", "a", "lk_a", dir.resolve("ca")));
        URI other = URI.create("https://db1.example:8080");
        logins.save(List.of(other), new TokenStore.Login("ben", "b", "lk_b", null));
        assertThat(logins.of(api)).isEqualTo(new TokenStore.Login("ann", "a", "lk_a", dir.resolve("ca")));
        assertThat(logins.of(URI.create("https://db1.example:8081"))).isNull();
        assertThat(logins.ofHost("DB1.example", () -> -1)).isEqualTo(logins.of(other));
        URI second = URI.create("https://db1.example");
        logins.save(List.of(second), new TokenStore.Login("cy", "c", "lk_c", null));
        assertThat(logins.ofHost("db1.example", () -> 443)).isEqualTo(logins.of(second));
        assertThat(logins.ofHost("db1.example", () -> -1))
                .as("the host is ambiguous between two clusters")
                .isNull();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.getParent())))
                .isEqualTo("rwx------");
        logins.remove("a");
        assertThat(logins.of(api)).isNull();
        assertThat(logins.of(other)).isNotNull();
    }

    @Test
    void users_add_does_not_use_the_password_file_variable_for_the_new_user() throws IOException {
        environment.put("LATCHKEY_PASSWORD_FILE", file("own", "my own password"));
        environment.put("LATCHKEY_USER", "ann");
        responseBody = "{\"users\": [], \"roles\": [], \"sessions\": [], \"total\": 0}";
        CliRun run = run("users", "add", "ben", "--role", "viewer");
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("--password-file FILE");
        assertThat(sent).containsOnly(new ClientCredentials("ann", "my own password").header());
    }

    /** The curl examples use this form of the URL. */
    @Test
    void api_url_may_include_the_api_path() {
        environment.put("LATCHKEY_API", api + "/api/v1/");
        assertThat(run("ls").exitCode()).isZero();
        assertThat(paths).containsExactly("/api/v1/namespaces");
    }

    @Test
    void missing_or_oversized_credential_file_prints_a_one_line_error() throws IOException {
        Path none = dir.resolve("none");
        assertThat(run("ls", "--ca", none.toString()).err())
                .isEqualTo("latchkey ls: file " + none + " does not exist\n");
        assertThat(run("ls", "--token-file", none.toString()).err())
                .isEqualTo("latchkey ls: cannot read the token from " + none + ": file not found\n");
        assertThat(run("ls", "--token-file", file("other", "x".repeat(10_000))).err())
                .endsWith("other is too long; it must contain only the token\n");
        assertThat(run("ls", "--token-file", file("blank", "\n")).err()).contains("blank is empty");
        assertThat(sent).isEmpty();
    }

    /** Notepad and PowerShell save files in these encodings. */
    @Test
    void token_file_may_have_a_bom_and_crlf_and_be_utf_16() throws IOException {
        assertThat(run("ls", "--token-file", file("marked", "\uFEFFlk_a_b\r\n")).exitCode())
                .isZero();
        assertThat(sent).containsExactly("Bearer lk_a_b");
        Path wide = Files.write(dir.resolve("wide"), "\uFEFFlk_a_b\r\n".getBytes(StandardCharsets.UTF_16LE));
        run("ls", "--token-file", wide.toString());
        assertThat(sent).containsExactly("Bearer lk_a_b", "Bearer lk_a_b");
        CliRun words = run("ls", "--token-file", file("words", "lk_ä_b"));
        assertThat(words.err()).hasLineCount(1).contains("must contain only the token");
        assertThat(words.err()).doesNotContain("lk_");
    }

    @Test
    void tokens_create_prints_only_the_token_on_standard_output() {
        responseBody = """
                {"id": "abc", "name": "app", "roles": [], "madeBy": "ann", "madeMs": 1, "expiresMs": null, "expired": false,
                 "limited": false, "token": "lk_abc_secret"}
                """;
        CliRun run = run("tokens", "create", "app", "--role", "service");
        assertThat(run.out()).isEqualTo("lk_abc_secret\n");
        assertThat(run.err()).contains("abc for app", "never").doesNotContain("secret");
        assertThat(run("tokens", "revoke", "lk_abc_secret").exitCode()).isEqualTo(ExitCode.USAGE);
    }
}
