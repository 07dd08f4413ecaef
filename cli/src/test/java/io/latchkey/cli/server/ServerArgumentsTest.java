package io.latchkey.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.LatchkeyCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.ProcessContext;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Compares the fast parser for the server's arguments with the full picocli parser. */
@Tag("e2e")
class ServerArgumentsTest {
    private static final List<String> NAMES = List.of(
            "-c",
            "--config",
            "--client-port",
            "--data-dir",
            "--http-enabled",
            "--client-prot",
            "--CLIENT-PORT",
            "--client-port=1",
            "-c=a",
            "-ca",
            "--client",
            "--end-with",
            "--rehearse",
            "-h",
            "--help",
            "--version",
            "--",
            "-",
            "",
            "x",
            "server",
            "@x");
    private static final List<String> VALUES = List.of(
            "1",
            "no",
            "a b",
            " a ",
            "a=b",
            "=",
            "ü",
            "'a'",
            "\"a b\"",
            "\"",
            "\\",
            "${sys:user.home}",
            "a,b",
            "#",
            "a\u0000b",
            "server",
            "x@y",
            "@x",
            "",
            "-",
            "--",
            "-1",
            "--help",
            "--client-port",
            "-c");

    private final ProcessContext context = new ProcessContext(
            Map.of("LATCHKEY_SERVER", "x", "LATCHKEY_AUTHOR", "y"),
            "ann",
            Path.of(""),
            InputStream.nullInputStream(),
            List::of,
            action -> {});
    private final CommandLine fullParser = LatchkeyCommand.commandLine(context, ServerArguments.COMMAND);

    /** Returns no option, each name without a value, and each name with each value. */
    private static List<List<String>> options(List<String> values) {
        List<List<String>> options = new ArrayList<>();
        options.add(List.of());
        NAMES.forEach(name -> options.add(List.of(name)));
        NAMES.forEach(name -> values.forEach(value -> options.add(List.of(name, value))));
        return options;
    }

    /** Returns how many of the two-option command lines the fast parser accepts. */
    private int countAccepted(List<List<String>> firsts, List<List<String>> seconds) {
        int accepted = 0;
        for (List<String> first : firsts) {
            for (List<String> second : seconds) {
                List<String> line = new ArrayList<>(List.of("server"));
                line.addAll(first);
                line.addAll(second);
                accepted += parsesIdentically(line) ? 1 : 0;
            }
        }
        return accepted;
    }

    /**
     * Combines each option and value with only a few others, and all names with each other, because picocli is slow.
     */
    @Test
    void fast_parser_matches_picocli_for_selected_option_pairs() {
        List<List<String>> each = options(VALUES);
        List<List<String>> some = options(List.of("-1"));
        some.add(List.of("-c", "1"));
        some.add(List.of("--client-port", "1"));
        assertThat(countAccepted(each, some)).isGreaterThan(100);
        assertThat(countAccepted(some, each)).isGreaterThan(100);
        List<List<String>> names = options(List.of("1"));
        assertThat(countAccepted(names, names)).isGreaterThan(10);
    }

    @Test
    @Tag("long")
    void fast_parser_matches_picocli_for_all_option_pairs() {
        List<List<String>> each = options(VALUES);
        assertThat(countAccepted(each, each)).isGreaterThan(1_000);
    }

    @Test
    void fast_parser_accepts_every_setting_flag() {
        for (Setting<?> setting : Settings.ALL) {
            assertThat(parsesIdentically(List.of("server", setting.flag(), "x y", "-c", "z")))
                    .as(setting.flag())
                    .isTrue();
        }
        assertThat(parsesIdentically(List.of("server"))).isTrue();
    }

    @Test
    void fast_parser_declines_other_commands() {
        assertThat(ServerArguments.parseSimple()).isNull();
        assertThat(ServerArguments.parseSimple("config")).isNull();
        assertThat(ServerArguments.parseSimple("config", "--client-port", "1")).isNull();
        assertThat(ServerArguments.parseSimple("--client-port", "1", "server")).isNull();
    }

    /** Returns whether the fast parser accepts the line, and if so asserts that picocli gives the same result. */
    private boolean parsesIdentically(List<String> line) {
        String[] args = line.toArray(String[]::new);
        ServerArguments plain = ServerArguments.parseSimple(args);
        if (plain == null) {
            return false;
        }
        try {
            var server = fullParser.parseArgs(args).subcommand().commandSpec();
            assertThat(server.commandLine().getParseResult().isUsageHelpRequested())
                    .as("%s", line)
                    .isFalse();
            assertThat(((ServerCommand) server.userObject()).arguments())
                    .as("%s", line)
                    .isEqualTo(plain);
        } catch (ParameterException e) {
            throw new AssertionError(line + " was rejected: " + e.getMessage(), e);
        }
        return true;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--client-port 99999",
                "--client-port a",
                "--id 0 --http-enabled perhaps",
                "--config does/not/exist.yaml",
                "-c does/not/exist.cfg --id 2",
                "--config .",
                "--peers-servers 1=x",
                "--client-super-digest \u001b[31m"
            })
    void both_parsers_report_an_invalid_configuration_identically(String options) {
        String[] args = ("server " + options).split(" ", -1);
        StringWriter fastErr = new StringWriter();
        Integer code = ServerLauncher.runIfSimple(context, new PrintWriter(fastErr), args);
        StringWriter fullErr = new StringWriter();
        int fullCode = fullParser.setErr(new PrintWriter(fullErr)).execute(args);
        assertThat(code).isEqualTo(fullCode).isEqualTo(ExitCode.USAGE);
        assertThat(fastErr.toString()).isEqualTo(fullErr.toString()).startsWith("latchkey server: ");
    }
}
