package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.cli.support.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code latchkey put} publishes exactly the value that the user typed, or nothing. */
class PutValueTest {
    private static final String WRITTEN = """
            {"namespace": "jvm", "key": "flags", "version": 2, "kind": "PUT", "author": "", "comment": "",
             "timeMs": 1, "zxid": "1", "changed": true}""";

    private record Published(String value, String comment) {}

    @TempDir
    Path dir;

    private final List<Published> published = new ArrayList<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String comment = exchange.getRequestHeaders().getFirst("Latchkey-Comment");
            if (!exchange.getRequestURI().getPath().endsWith("/settings")) {
                published.add(new Published(
                        new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                        comment == null ? "" : URLDecoder.decode(comment, StandardCharsets.UTF_8)));
            }
            byte[] response = (exchange.getRequestURI().getPath().endsWith("/settings") ? "{}" : WRITTEN)
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private CliRun put(String input, String... arguments) {
        List<String> all = new ArrayList<>(List.of(
                "put", "--api", "http://127.0.0.1:" + server.getAddress().getPort(), "jvm/flags"));
        all.addAll(List.of(arguments));
        return CliRun.withInput(input, all.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx512m", "-1", "-0.5", "-", "@file", "", "a=b", "-Dkey=value", "-z"})
    void unambiguous_value_is_published_verbatim(String value) {
        assertThat(put("from standard input", value).exitCode()).isEqualTo(ExitCode.OK);
        assertThat(put("", "-m", "why", value).exitCode()).isEqualTo(ExitCode.OK);
        assertThat(published).containsExactly(new Published(value, ""), new Published(value, "why"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-mx512m", "-hello", "-ojson", "-h2"})
    void value_that_looks_like_an_option_is_rejected_unless_it_follows_two_dashes(String value) {
        CliRun run = put("from standard input", value);
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err())
                .contains("'" + value + "' is ambiguous: it can be the value or the option " + value.substring(0, 2))
                .contains("latchkey put jvm/flags -- " + value);
        assertThat(published).isEmpty();
        assertThat(put("", "--", value).exitCode()).isEqualTo(ExitCode.OK);
        assertThat(published).containsExactly(new Published(value, ""));
    }

    @Test
    void options_are_still_parsed_in_the_value_position_and_after_it() {
        assertThat(put("", "30", "-mBlack Friday", "-ojson").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(published).containsExactly(new Published("30", "Black Friday"));
        assertThat(put("", "--dry-run").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(put("", "-h").out()).contains("Usage");
        assertThat(published).hasSize(1);
    }

    @Test
    void key_equals_value_syntax_is_rejected_and_the_correct_form_is_suggested() {
        CliRun run = CliRun.withInput(
                "", "put", "--api", "http://127.0.0.1:" + server.getAddress().getPort(), "orders/pool.max=30");
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err())
                .endsWith("nothing was changed. To set orders/pool.max, run: latchkey put orders/pool.max 30\n");
        assertThat(published).isEmpty();
    }

    @Test
    void non_utf_8_text_is_published_with_a_warning() throws IOException {
        Path file = dir.resolve("app.yml");
        for (String encoding : List.of("GBK", "UTF-16", "UTF-16LE")) {
            Files.write(file, "# 数据库\r\n\tport: 1\n".getBytes(Charset.forName(encoding)));
            CliRun run = put("", "--file", file.toString());
            assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
            assertThat(run.err()).contains(file + " is not UTF-8 text", "save it as UTF-8");
        }
        assertThat(put("", "数据库").err()).isEmpty();
        assertThat(published).hasSize(4);
    }

    /** Empty input typically comes from an unset variable in a job, or from a failed command in a pipeline. */
    @Test
    void empty_standard_input_is_rejected_but_an_empty_file_is_published() throws IOException {
        for (CliRun run : List.of(put(""), put("", "--file", "-"))) {
            assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(run.err()).contains("nothing was changed", "latchkey put jvm/flags ''");
        }
        assertThat(published).isEmpty();
        Path empty = Files.createFile(dir.resolve("empty"));
        assertThat(put("", "--file", empty.toString()).exitCode()).isEqualTo(ExitCode.OK);
        assertThat(published).containsExactly(new Published("", ""));
    }
}
