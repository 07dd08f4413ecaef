package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.testing.Ports;
import io.latchkey.server.ProcessContext;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests the parts of the command line that need no running server. */
@Tag("e2e")
class LatchkeyCommandTest {
    @TempDir
    Path dir;

    private CommandLine commandLine(Map<String, String> environment, String... arguments) {
        ProcessContext context = new ProcessContext(
                environment, "ann", dir, InputStream.nullInputStream(), () -> List.of("no-such-java"), action -> {});
        return LatchkeyCommand.commandLine(context, arguments);
    }

    private CliRun run(Map<String, String> environment, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine root = commandLine(environment, arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true));
        return new CliRun(root.execute(arguments), out.toString(), err.toString());
    }

    private CliRun run(String... arguments) {
        return run(Map.of(), arguments);
    }

    @Test
    void aliases_work_but_are_not_listed() {
        assertThat(CliRun.of("version")).isEqualTo(CliRun.of("--version"));
        assertThat(CliRun.of("help", "set")).isEqualTo(CliRun.of("put", "--help"));
        assertThat(CliRun.of("help", "rollout", "start")).isEqualTo(CliRun.of("rollout", "start", "--help"));
        assertThat(CliRun.of("help").out()).contains("put").doesNotContainPattern("(?m)^  (set|delete|unlock) ");
        assertThat(CliRun.of("unlock", "nightly").err()).contains("--force-release");
    }

    @Test
    void missing_command_prints_help_and_is_a_usage_error() {
        CliRun run = run();
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("latchkey dev --servers 3", "server", "lock");
        assertThat(run("--help").exitCode()).isZero();
        assertThat(run("--version").out()).startsWith("Latchkey ");
    }

    /** Otherwise {@code lock x -- curl -d @body.json} would send different data. */
    @Test
    void at_file_arguments_are_not_expanded() throws IOException {
        String word = "@" + Files.writeString(dir.resolve("words"), "--help");
        assertThat(run(word).err()).contains(word);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev",
                "server",
                "config",
                "get",
                "put",
                "rm",
                "ls",
                "watch",
                "history",
                "search",
                "describe",
                "drafts",
                "namespace",
                "encrypt",
                "formats",
                "releases",
                "release",
                "rollback",
                "lock",
                "elect",
                "locks",
                "status",
                "services",
                "members",
                "leader",
                "webhooks",
                "login",
                "logout",
                "users",
                "roles",
                "tokens",
                "access",
                "audit",
                "backup",
                "restore",
                "inspect",
                "import",
                "export",
                "apply",
                "diff",
                "copy",
                "sync",
                "completion"
            })
    void every_command_has_help_with_examples(String command) {
        CliRun run = run(command, "--help");
        assertThat(run.exitCode()).isZero();
        assertThat(run.out())
                .contains("latchkey " + command, "Examples:")
                .containsOnlyOnce("Exit codes:")
                .doesNotContain("${");
    }

    @Test
    void every_command_summary_ends_with_a_period() {
        for (CommandLine command : commands()) {
            CommandLine.Model.UsageMessageSpec usage = command.getCommandSpec().usageMessage();
            assertThat(usage.description()[0])
                    .as(command.getCommandSpec().qualifiedName())
                    .endsWith(".");
        }
    }

    @Test
    void no_option_is_listed_twice() {
        for (CommandLine command : commands()) {
            String usage = command.getUsageMessage();
            assertThat(usage)
                    .as("usage must not repeat a list parameter, as picocli does by default")
                    .doesNotContain("...][,");
            List<String> listed = usage.lines()
                    .filter(line -> line.matches(" {2,6}(-\\w, )?--[a-z].*"))
                    .map(line -> line.strip().replaceFirst("^-\\w, ", "").split("[ =,]")[0])
                    .toList();
            assertThat(listed)
                    .as(command.getCommandSpec().qualifiedName())
                    .isNotEmpty()
                    .doesNotHaveDuplicates();
        }
    }

    /** Returns all commands and their subcommands. */
    private List<CommandLine> commands() {
        List<CommandLine> commands = new ArrayList<>();
        for (CommandLine command : commandLine(Map.of()).getSubcommands().values()) {
            commands.add(command);
            commands.addAll(command.getSubcommands().values());
        }
        return commands;
    }

    @ParameterizedTest
    @CsvSource({
        "servr, latchkey: unknown command 'servr'; did you mean \"server\"?",
        "server --client-prot 1, latchkey server: unknown option --client-prot; did you mean \"--client-port\"?",
        "get a/b c, latchkey get: unexpected argument 'c'",
        "get, latchkey get: Missing required parameter: 'KEY'",
        "leader transfr, latchkey leader: unknown command 'transfr'; did you mean \"transfer\"?",
        "history a/b --file f, latchkey history: --file requires --version N",
        "history a/b --diff 1, latchkey history: --diff requires 2 values: --diff N N",
        "server --port 1, 'latchkey server: unknown option --port; did you mean --client-port, --client-tls-port'",
        "import a b --all=x, latchkey import: --all: 'x' must be true or false",
        "get a/b -z, latchkey get: unknown option -z",
        "put a/b c d, latchkey put: unexpected argument 'd'; quote a value that contains spaces",
        "lock a ls --al, 'latchkey lock: unknown option --al; to pass it to COMMAND, write --'",
        "get a/b --version 1, 'latchkey get: unknown option --version; to read an old version, use: latchkey history KEY'",
        "roles set a --rule b, 'latchkey roles set: unknown option --rule; rules follow the role name: latchkey roles'",
        "leader transfer 2, latchkey leader transfer: unexpected argument '2'; specify the new leader with --to ID",
        "inspect show /data, latchkey inspect show: Missing required parameter: 'DIR'; the zxid comes",
        "ls -o yaml, latchkey ls: --output: must be one of table",
        "dev --adapters nacso, latchkey dev: --adapters: must be one of spring-cloud-config",
        "rollback a/b last, latchkey rollback: VERSION: 'last' is not an integer",
        "put a/b c --if-version v3, latchkey put: --if-version: 'v3' is not an integer"
    })
    void usage_error_is_printed_first_with_a_suggestion(String line, String first) {
        CliRun run = run(line.split(" "));
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        List<String> lines = run.err().lines().toList();
        assertThat(lines.get(0)).startsWith(first);
        assertThat(lines.get(1)).startsWith("Usage: latchkey");
        assertThat(lines).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({
        "server --peers-secert=hunter2, unknown option --peers-secert; did you mean",
        "ls --api https://ann:hunter2@, https://'; expected a URL",
        "ls --api ann:hunter2@localhost:x, localhost:x'; expected a URL"
    })
    void error_messages_do_not_echo_a_password(String line, String expected) {
        assertThat(run(line.split(" ")).err()).contains(expected).doesNotContain("hunter2");
    }

    /** A user would not suspect the variable if the error named an option that they did not pass. */
    @Test
    void invalid_environment_value_is_reported_with_the_variable_name() {
        Map<String, String> environment = Map.of("LATCHKEY_OUTPUT", "yaml");
        assertThat(run(environment, "ls").err())
                .contains(
                        "latchkey ls: environment variable LATCHKEY_OUTPUT: must be one of table, json, but is 'yaml'");
        assertThat(run(environment, "ls", "-oxml").err()).contains("latchkey ls: --output: must be one of");
    }

    @Test
    void backup_reports_a_missing_or_unwritable_directory() {
        assertThat(run("backup", dir.resolve("none/x").toString()).err()).contains("does not exist");
        assumeTrue(Files.isDirectory(Path.of("/proc")), "requires the /proc file system");
        assertThat(run("backup", "/proc/x").err()).contains("cannot create a file in /proc: ");
    }

    @Test
    void every_setting_is_a_flag_of_server_and_config() {
        for (String command : List.of("server", "config")) {
            String help = run(command, "--help").out();
            assertThat(Settings.ALL).extracting(Setting::flag).allMatch(help::contains);
        }
    }

    @Test
    void config_effective_prints_merged_settings_with_their_sources() throws Exception {
        Path file = Files.writeString(dir.resolve("a.yaml"), "client:\n  port: 1\nhttp:\n  port: 2\n");
        CliRun run = run(
                Map.of("LATCHKEY_HTTP_PORT", "3"), "config", "--config", file.toString(), "--effective", "--id", "7");
        assertThat(run.exitCode()).isZero();
        assertThat(run.out())
                .contains("id: 7  # flag: --id\n")
                .contains("  port: 1  # file: client.port in a.yaml, line 2\n")
                .contains("  port: 3  # environment: LATCHKEY_HTTP_PORT in the environment\n");
        assertThat(run("config", "--config", file.toString()).out())
                .isEqualTo("the configuration of server 1 is valid\n");
    }

    @Test
    void config_rejects_a_missing_or_invalid_certificate_file() throws Exception {
        Path certificate = dir.resolve("server.crt");
        Path file = Files.writeString(dir.resolve("a.yaml"), "http: {tlsCertificate: '" + certificate + "'}\n");
        CliRun missing = run("config", "--config", file.toString());
        assertThat(missing.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(missing.err()).contains("the HTTP port", certificate.toString());

        Files.writeString(certificate, "not a certificate");
        assertThat(run("config", "--config", file.toString()).exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void the_top_level_help_groups_one_line_summaries() {
        assertThat(run("--help").out())
                .containsSubsequence(
                        "Common commands:",
                        "  put ",
                        "  lock ",
                        "  status ",
                        "Configuration commands:",
                        "  gray ",
                        "Cluster commands:",
                        "  members ",
                        "Security commands:",
                        "  users ",
                        "Data commands:",
                        "  restore ")
                .doesNotContain("LATCHKEY_FENCING_TOKEN");
    }

    @Test
    void help_lists_command_options_before_connection_options() {
        String[] sections = run("lock", "--help").out().split("Connection options:");
        assertThat(sections[0]).containsPattern("(?m)^ {6}--try ").doesNotContainPattern("(?m)^ {6}--ca=");
        assertThat(sections[1]).contains("--ca=FILE", "--server=");
    }

    @Test
    void help_recommends_the_narrow_roles_for_applications() {
        assertThat(run("users", "add", "--help").out()).contains("reader:orders", "scope:prod");
        assertThat(run("users", "add", "--help").out()
                        + run("tokens", "create", "--help").out())
                .doesNotContain("--role service");
    }

    @Test
    void a_short_lock_timeout_also_limits_connecting() throws Exception {
        CliRun run = run("lock", "a", "--server", "127.0.0.1:" + Ports.free(), "--timeout", "1500ms", "--", "true");
        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err()).contains("within 1500 ms");
    }

    @ParameterizedTest
    @ValueSource(strings = {"config", "server"})
    void invalid_configuration_prints_one_line_per_problem(String command) throws Exception {
        Path file = Files.writeString(dir.resolve("a.yaml"), "client:\n  prot: 1\nid: x\n");
        CliRun run = run(command, "--config", file.toString());
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err().lines())
                .containsExactly(
                        "latchkey " + command
                                + ": a.yaml, line 2: \"client.prot\" is not a setting; did you mean \"client.port\"?",
                        "latchkey " + command + ": id in a.yaml, line 3: \"x\" must be a whole number from 1 to 254");
    }

    /** It must not also report that peer authentication is required, because the missing file would provide it. */
    @Test
    void missing_peer_secret_file_is_reported_as_one_problem() throws Exception {
        Path file = Files.writeString(dir.resolve("a.yaml"), """
                id: 1
                peers:
                  cluster: orders
                  secretFile: none
                  servers:
                    1: a.example:2888
                    2: b.example:2888
                """);
        CliRun run = run("config", "--config", file.toString());
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).hasLineCount(1).contains("peers.secretFile");
    }

    @Test
    void mapping_instead_of_a_scalar_is_reported_as_one_problem() throws Exception {
        Path file = Files.writeString(dir.resolve("a.yaml"), "peers:\n  servers:\n    1: {host: a}\n    2: b:1\n");
        assertThat(run("config", "--config", file.toString()).err())
                .isEqualTo("latchkey config: a.yaml, line 3: expected a single value\n");
    }

    @ParameterizedTest
    @CsvSource({
        "dev --servers 9",
        "dev --http-port 0",
        "dev --client-port 65535 --servers 3",
        "dev --client-port 3000 --http-port 3001 --servers 3"
    })
    void invalid_dev_option_is_a_usage_error(String line) {
        assertThat(run(line.split(" ")).exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void dev_startup_errors_name_the_flag_to_change() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            CliRun busy = run("dev", "--client-port", Integer.toString(port), "--http-port", "20000");
            assertThat(busy.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(busy.err())
                    .isEqualTo(
                            "latchkey dev: port " + port + " is already in use; choose another with --client-port\n");
        }
        assertThat(run("dev", "--servers", "9").err())
                .isEqualTo("latchkey dev: --servers must be between 1 and 7, but is 9\n");
        assertThat(run("dev", "--client-port", "65535", "--servers", "3").err())
                .contains("--client-port must be a port");
        assertThat(run("dev", "--client-port", "3000", "--http-port", "3001", "--servers", "3")
                        .err())
                .contains("overlap");
        Path file = Files.writeString(dir.resolve("file"), "no directory");
        CliRun unwritable = run("dev", "--client-port", "15431", "--http-port", "15531", "--data-dir", file.toString());
        assertThat(unwritable.err()).contains("cannot write to " + file, "--data-dir");
    }
}
