package io.latchkey.cli;

import static io.latchkey.cli.CliRun.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.cli.locks.LockedProcessRunner.ChildCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.testing.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests command output without a server: help, usage errors and connection failures. */
class CliTest {
    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get",
                "put",
                "rm",
                "ls",
                "watch",
                "history",
                "releases",
                "release",
                "rollback",
                "lock",
                "elect",
                "locks",
                "status",
                "members",
                "leader",
                "users",
                "roles",
                "access",
                "completion"
            })
    void every_command_has_help_with_examples(String command) {
        CliRun run = CliRun.of(command, "--help");
        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).contains("Usage: latchkey " + command).contains("Examples:");
        if (!command.equals("completion")) {
            assertThat(run.out()).contains("Exit codes:");
        }
        assertThat(run.out().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
    }

    @Test
    void unreachable_secured_cluster_does_not_suggest_a_development_server() throws IOException {
        CliRun run = CliRun.of("status", "--api", "https://127.0.0.1:" + Ports.free());
        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err()).contains("that the servers are running").doesNotContain("latchkey dev");
    }

    @Test
    void unreachable_server_prints_one_line_with_advice() throws IOException {
        String api = "http://127.0.0.1:" + Ports.free();
        for (String[] command : new String[][] {
            {"get", "a/b"},
            {"put", "a/b", "c"},
            {"rm", "a/b"},
            {"ls"},
            {"watch", "a"},
            {"history", "a/b"},
            {"status"},
            {"locks"}
        }) {
            CliRun run = CliRun.of(with(command, "--api", api));
            assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
            assertThat(run.err())
                    .hasLineCount(1)
                    .contains("cannot connect to " + api)
                    .contains("bin/latchkey dev");
        }
    }

    @Test
    void connection_error_lists_every_server_tried() {
        String one = "127.0.0.1:" + Ports.free();
        String other = "127.0.0.1:" + Ports.free();
        assertThat(CliRun.of("ls", "--api", one + "," + other).err())
                .contains("cannot connect to http://" + one + " or http://" + other + "; ");
    }

    @Test
    void key_without_a_namespace_is_a_usage_error() {
        CliRun run = CliRun.of("get", "pool.max");
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("NAMESPACE/KEY");
    }

    @Test
    void conflicting_or_invalid_arguments_are_usage_errors() {
        assertThat(CliRun.of("put", "a/b", "c", "--file", "d").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("put", "a/b", "c", "--if-version", "-1").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("history", "a/b", "--version", "1", "--diff", "1", "2")
                        .exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("lock", "a", "--try", "--timeout", "1s", "--", "true")
                        .exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("lock", "a", "--shared", "--and", "b", "--", "true")
                        .exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("lock", "a").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("lock", "a", "--timeout", "soon", "--", "true").err())
                .contains("30s");
        assertThat(CliRun.of("elect", "a").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("elect", "a", "--observe", "--", "true").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("elect", "a", "--observe", "--rejoin").exitCode()).isEqualTo(ExitCode.USAGE);
        assertFails(CliRun.of("lock", "a//b", "--", "true"), ExitCode.USAGE, "'a//b'");
        assertThat(CliRun.of("elect", "🎉", "--observe").err()).contains("emoji");
        assertThat(CliRun.of("locks", "a", "--force-release").err()).contains("--reason");
        assertThat(CliRun.of("locks", "a", "--force-release", "--reason", "x").err())
                .contains("--author");
        assertThat(CliRun.of("locks", "a", "--reason", "x").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("locks", "--force-release", "--reason", "x").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("locks", "--election").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(CliRun.of("locks", "stock", "--limit", "1001").exitCode()).isEqualTo(ExitCode.USAGE);
        for (String api : List.of("ftp://x", "https:/x:8080")) {
            assertThat(CliRun.of("get", "a/b", "--api", api).err()).contains("invalid HTTP API URL");
        }
        assertFails(CliRun.of("members", "set", "1=a:1,2=b:1"), ExitCode.USAGE, "commas");
        assertFails(CliRun.of("rollback", "a/b", "0"), ExitCode.USAGE, "VERSION", "latchkey history a/b");
        assertThat(CliRun.of("watch", "a", "--count", "0").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void missing_input_file_is_reported_by_name() {
        CliRun run = CliRun.of("put", "a/b", "--file", dir.resolve("none").toString());
        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("not found").contains("none");
    }

    @Test
    void missing_or_non_executable_program_is_reported_with_advice() throws IOException {
        String plain = Files.createFile(dir.resolve("plain")).toString();
        for (Map.Entry<String, String> wrong : Map.of("no-such-program", "program not found", plain, "chmod +x")
                .entrySet()) {
            assertThatThrownBy(() -> ChildCommand.start(List.of(wrong.getKey()), Map.of(), Duration.ZERO))
                    .hasMessageStartingWith("cannot run " + wrong.getKey() + ": ")
                    .hasMessageContaining(wrong.getValue());
        }
    }

    @Test
    @Tag("e2e")
    void unreachable_http_url_in_server_option_does_not_fall_back() throws IOException {
        String api = "http://127.0.0.1:" + Ports.free();
        CliRun run = CliRun.of("lock", "a", "--server", api, "--", "true");
        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err()).contains("cannot connect to " + api).contains("with --server");
    }

    @Test
    @Tag("e2e")
    void lock_and_elect_report_the_unreachable_server_address() throws IOException {
        String server = "127.0.0.1:" + Ports.free();
        for (String command : List.of("lock", "elect")) {
            CliRun run = CliRun.of(command, "a", "--server", server, "--", "true");
            assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
            assertThat(run.err()).contains(server).contains("bin/latchkey dev");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "zsh"})
    void completion_prints_a_valid_shell_script(String shell) throws Exception {
        Path script = dir.resolve("completion");
        Files.writeString(script, CliRun.of("completion", shell).out());
        if (shell.equals("bash")) {
            String words = bash("source " + script + "; COMP_WORDS=(latchkey hi); COMP_CWORD=1; _complete_latchkey;"
                    + " echo \"${COMPREPLY[@]}\"");
            assertThat(words.strip()).isEqualTo("history");
        } else {
            assertThat(Files.readString(script))
                    .startsWith("autoload -Uz compinit")
                    .contains("bashcompinit");
        }
        bash("bash -n " + script);
    }

    private static String bash(String line) throws IOException, InterruptedException {
        Process bash =
                new ProcessBuilder("bash", "-c", line).redirectErrorStream(true).start();
        String out = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(bash.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(bash.exitValue()).as(out).isZero();
        return out;
    }

    private static String[] with(String[] command, String... more) {
        String[] all = java.util.Arrays.copyOf(command, command.length + more.length);
        System.arraycopy(more, 0, all, command.length, more.length);
        return all;
    }
}
