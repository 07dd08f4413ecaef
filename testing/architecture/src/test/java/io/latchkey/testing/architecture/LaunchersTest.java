package io.latchkey.testing.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the launcher scripts for POSIX shells and for Windows. */
class LaunchersTest {
    private static final Pattern OPTION = Pattern.compile("(-XX:[-+:\\w=]+|--sun-[\\w=-]+)");

    private static Stream<String> options(String launcher) {
        // Only the POSIX launcher replaces the default collector.
        return OPTION.matcher(launcher.replaceFirst("(?s)for lk_option .*?done", ""))
                .results()
                .map(MatchResult::group)
                // The Windows launcher has no AOT cache.
                .filter(option -> !option.matches("-XX:(SharedArchive|AOTCache).*"))
                // This option requires glibc.
                .filter(option -> !option.startsWith("-XX:TrimNativeHeapInterval="))
                .distinct();
    }

    @Test
    void both_launchers_pass_the_same_jvm_options() throws IOException {
        String shell = Files.readString(Repository.DISTRIBUTION.resolve("bin/latchkey"));
        String windows = Files.readString(Repository.DISTRIBUTION.resolve("bin/latchkey.cmd"));
        assertThat(options(shell)).isNotEmpty();
        assertThat(options(windows)).containsExactlyElementsOf(options(shell).toList());
    }

    /** Commands run by {@code latchkey lock} inherit these variables; on Windows, {@code home} is {@code HOME}. */
    @Test
    void launchers_assign_only_prefixed_variables() throws IOException {
        assertThat(assigned("bin/latchkey.cmd", "set \"?(\\w+)=")).allMatch(name -> name.startsWith("_LATCHKEY_"));
        assertThat(assigned("bin/latchkey", "(?m)(?:^|[ ;])(\\w+)="))
                .allMatch(name -> name.matches(
                        "lk_.*|_LATCHKEY_.*|LATCHKEY_PROGRAM|LC_ALL|disable")); // "disable" is a shellcheck directive
    }

    private static List<String> assigned(String launcher, String assignment) throws IOException {
        List<String> names = Pattern.compile(assignment)
                .matcher(Files.readString(Repository.DISTRIBUTION.resolve(launcher)))
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(names).isNotEmpty();
        return names;
    }

    /** With other line endings, cmd does not find all labels. */
    @Test
    void windows_launcher_has_crlf_line_endings() throws IOException {
        String windows = Files.readString(Repository.DISTRIBUTION.resolve("bin/latchkey.cmd"));
        assertThat(windows.replace("\r\n", "")).isNotEmpty().doesNotContain("\n", "\r");
    }
}
