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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The whole command line, as far as it needs no running node. */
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
    void without_a_command_there_is_help_and_it_counts_as_wrong_usage() {
        CliRun run = run();
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("latchkey dev --nodes 3", "server", "lock");
        assertThat(run("--help").exitCode()).isZero();
        assertThat(run("--version").out()).startsWith("Latchkey ");
    }

    /** Or {@code lock x -- curl -d @body.json} would send something else. */
    @Test
    void words_that_name_a_file_with_an_at_sign_are_left_alone() throws IOException {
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
    void every_command_explains_itself_with_examples(String command) {
        CliRun run = run(command, "--help");
        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).contains("latchkey " + command, "Examples:").doesNotContain("${");
    }

    @Test
    void the_list_of_commands_has_whole_sentences() {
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
            assertThat(command.getUsageMessage())
                    .as("URL[,URL...][,URL[,URL...]...] is picocli's way to say URL[,URL...]")
                    .doesNotContain("...][,");
            List<String> listed = command.getUsageMessage()
                    .lines()
                    .filter(line -> line.matches(" {2,6}(-\\w, )?--[a-z].*"))
                    .map(line -> line.strip().replaceFirst("^-\\w, ", "").split("[ =,]")[0])
                    .toList();
            assertThat(listed)
                    .as(command.getCommandSpec().qualifiedName())
                    .isNotEmpty()
                    .doesNotHaveDuplicates();
        }
    }

    /** All, with those below others. */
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
        "get a/b -z, latchkey get: unknown option -z",
        "put a/b c d, latchkey put: unexpected argument 'd'; quote a value that contains spaces",
        "lock a ls --al, 'latchkey lock: unknown option --al; to pass it to COMMAND, write --'",
        "get a/b --version 1, 'latchkey get: unknown option --version; to read an old version, use: latchkey history KEY'",
        "roles set a --rule b, 'latchkey roles set: unknown option --rule; rules follow the role name: latchkey roles'",
        "leader transfer 2, latchkey leader transfer: unexpected argument '2'; specify the new leader with --to ID",
        "inspect show /data, latchkey inspect show: Missing required parameter: 'DIR'; the zxid comes",
        "ls -o yaml, latchkey ls: --output: must be one of table",
        "dev --clients-of nacso, latchkey dev: --clients-of: must be one of spring-cloud-config",
        "rollback a/b last, latchkey rollback: VERSION: 'last' is not an integer",
        "put a/b c --if-version v3, latchkey put: --if-version: 'v3' is not an integer"
    })
    void what_is_wrong_is_said_last_with_what_is_near(String line, String last) {
        CliRun run = run(line.split(" "));
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        List<String> lines = run.err().lines().toList();
        assertThat(lines.get(0)).startsWith("Usage: latchkey");
        assertThat(lines.get(lines.size() - 1)).startsWith(last);
        assertThat(lines).hasSizeLessThan(12);
    }

    @ParameterizedTest
    @CsvSource({
        "server --peers-secert=hunter2, unknown option --peers-secert; did you mean",
        "ls --api https://ann:hunter2@, https://'; expected a URL",
        "ls --api ann:hunter2@localhost:x, localhost:x'; expected a URL"
    })
    void a_password_that_was_typed_is_not_repeated(String line, String said) {
        assertThat(run(line.split(" ")).err()).contains(said).doesNotContain("hunter2");
    }

    /** Nobody looks for a variable when an option is named that was not typed. */
    @Test
    void a_wrong_value_from_the_environment_is_named_as_such() {
        Map<String, String> environment = Map.of("LATCHKEY_OUTPUT", "yaml");
        assertThat(run(environment, "ls").err())
                .contains(
                        "latchkey ls: environment variable LATCHKEY_OUTPUT: must be one of table, json, but is 'yaml'");
        assertThat(run(environment, "ls", "-oxml").err()).contains("latchkey ls: --output: must be one of");
    }

    @Test
    void a_place_where_no_file_can_be_made_is_named() {
        assertThat(run("backup", dir.resolve("none/x").toString()).err()).contains("does not exist");
        assumeTrue(Files.isDirectory(Path.of("/proc")), "only Linux has such a place at hand");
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
    void config_prints_what_comes_of_all_sources() throws Exception {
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
                        "Configuration commands:",
                        "  put ",
                        "Lock commands:",
                        "  elect ",
                        "Cluster commands:",
                        "  status ",
                        "Security commands:",
                        "  users ",
                        "Data commands:",
                        "  backup ")
                .doesNotContain("LATCHKEY_FENCING_TOKEN");
    }

    @Test
    void a_commands_own_options_precede_the_connection_options() {
        String[] sections = run("lock", "--help").out().split("Connection options:");
        assertThat(sections[0]).containsPattern("(?m)^ {6}--try ").doesNotContainPattern("(?m)^ {6}--ca=");
        assertThat(sections[1]).contains("--ca=FILE", "--server=");
    }

    @Test
    void a_short_lock_timeout_also_limits_connecting() throws Exception {
        CliRun run = run("lock", "a", "--server", "127.0.0.1:" + Ports.free(), "--timeout", "1500ms", "--", "true");
        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err()).contains("within 1500 ms");
    }

    @ParameterizedTest
    @ValueSource(strings = {"config", "server"})
    void a_wrong_configuration_is_a_line_for_each_problem(String command) throws Exception {
        Path file = Files.writeString(dir.resolve("a.yaml"), "client:\n  prot: 1\nid: x\n");
        CliRun run = run(command, "--config", file.toString());
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err().lines())
                .containsExactly(
                        "latchkey " + command
                                + ": a.yaml, line 2: \"client.prot\" is not a setting; did you mean \"client.port\"?",
                        "latchkey " + command + ": id in a.yaml, line 3: \"x\" must be a whole number from 1 to 254");
    }

    /** Not also that servers must prove something, which they would if only the file were there. */
    @Test
    void a_secret_that_is_not_there_is_one_problem() throws Exception {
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
    void a_value_that_stands_for_a_section_is_one_problem() throws Exception {
        Path file = Files.writeString(dir.resolve("a.yaml"), "peers:\n  servers:\n    1: {host: a}\n    2: b:1\n");
        assertThat(run("config", "--config", file.toString()).err())
                .isEqualTo("latchkey config: a.yaml, line 3: expected a single value\n");
    }

    @Test
    void dev_says_which_flag_helps_before_anything_starts() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            CliRun busy = run("dev", "--client-port", Integer.toString(port), "--http-port", "20000");
            assertThat(busy.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(busy.err())
                    .isEqualTo(
                            "latchkey dev: port " + port + " is already in use; choose another with --client-port\n");
        }
        assertThat(run("dev", "--nodes", "9").err())
                .isEqualTo("latchkey dev: --nodes must be between 1 and 7, but is 9\n");
        assertThat(run("dev", "--client-port", "65535", "--nodes", "3").err()).contains("--client-port must be a port");
        assertThat(run("dev", "--client-port", "3000", "--http-port", "3001", "--nodes", "3")
                        .err())
                .contains("overlap");
        Path file = Files.writeString(dir.resolve("file"), "no directory");
        CliRun unwritable = run("dev", "--client-port", "15431", "--http-port", "15531", "--data-dir", file.toString());
        assertThat(unwritable.err()).contains("cannot write to " + file, "--data-dir");
    }
}
