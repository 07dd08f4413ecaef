package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.testing.e2e.Cluster;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * Runs the setup commands of {@code docs/run/security.md} in a terminal, with the packaged distribution and three
 * servers. Only paths and URLs are replaced.
 */
@Tag("long")
class SecurityPageIT {
    private static final String PASSWORD = "correct horse";
    private static final int SERVERS = 3;
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(sh|yaml)\\n(.*?)^```$");
    /** A prompt is at the end of the output, because the command waits for input. */
    private static final Pattern QUESTION = Pattern.compile(
            "(?:^|\\n)(New password for \\w+|Repeat the password|Password for \\w+|User name for \\S+): $");

    @TempDir
    Path dir;

    private Path bin() throws Exception {
        Path archive = only(Repository.DISTRIBUTION.resolve("target"), ".tar.gz");
        Path place = Files.createDirectory(dir.resolve("program"));
        Process unpacking = new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", place.toString())
                .inheritIO()
                .start();
        assertThat(unpacking.waitFor()).isZero();
        return only(place, "").resolve("bin");
    }

    private static Path only(Path where, String ending) throws IOException {
        try (Stream<Path> files = Files.list(where)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .findFirst()
                    .orElseThrow()
                    .toAbsolutePath();
        }
    }

    /** Returns the code blocks of a section, in order. */
    private static List<String> blocks(String heading) throws IOException {
        String page = Files.readString(Repository.ROOT.resolve("docs/run/security.md"));
        int start = page.indexOf("\n## " + heading);
        String section = page.substring(start, page.indexOf("\n## ", start + 1));
        return BLOCK.matcher(section).results().map(block -> block.group(2)).toList();
    }

    /** Runs commands in a terminal, and responds to their prompts. */
    private String type(String commands, Path bin, String api) throws Exception {
        Path script = Files.writeString(dir.resolve("commands.sh"), commands);
        ProcessBuilder shell =
                new ProcessBuilder("script", "-qec", "sh -eu " + script, "/dev/null").redirectErrorStream(true);
        shell.directory(dir.toFile());
        shell.environment().keySet().removeIf(name -> name.startsWith("LATCHKEY_") || name.startsWith("XDG_"));
        shell.environment()
                .putAll(Map.of("PATH", bin + ":" + System.getenv("PATH"), "HOME", dir.toString(), "LATCHKEY_API", api));
        Process typing = shell.start();
        StringBuilder output = new StringBuilder();
        try (Reader out = typing.inputReader();
                Writer in = typing.outputWriter()) {
            for (int next = out.read(); next >= 0; next = out.read()) {
                output.append((char) next);
                Matcher question = QUESTION.matcher(output);
                if (next == ' ' && question.find()) {
                    in.write((question.group(1).startsWith("User name") ? "ann" : PASSWORD) + "\n");
                    in.flush();
                }
            }
        }
        assertThat(typing.waitFor()).as(output.toString()).isZero();
        return output.toString();
    }

    @Test
    void the_documented_commands_enable_tls_and_authentication_on_three_servers() throws Exception {
        Path bin = bin();
        List<String> blocks = blocks("Enabling TLS");
        assertThat(blocks).hasSize(4);
        try (Cluster cluster = Cluster.started(dir, SERVERS)) {
            type(blocks.get(0), bin, cluster.api(1));
            assertThat(type(blocks.get(1), bin, cluster.api(1))).contains("created user ann with roles: admin");
            String settings = blocks.get(2).replace("/etc/latchkey", dir.toString());
            for (int server = 1; server <= SERVERS; server++) {
                cluster.configure(server, settings);
                cluster.restart(server);
            }
            String api = cluster.api(2).replace("http://127.0.0.1", "https://localhost");
            String tasks = blocks.get(3)
                    + blocks("Adding a user").get(0)
                    + blocks("Access tokens").get(0)
                    + blocks("Audit log").get(0);
            String output = type(tasks.replace("https://config.example:8080", api), bin, api);
            assertThat(output)
                    .contains("signed in to " + api + " as ann until", "created user ben with roles: editor")
                    .contains("yes: role editor:orders allows: write config:orders")
                    .containsPattern("ann +127.0.0.1 +http +make +config:orders/pool.max +done");
            assertThat(dir.resolve("orders.token")).content().startsWith("lk_").hasLineCount(1);
            assertSignInOnAllServers(cluster);
        }
    }

    /** One sign-in covers all servers, because browsers send a cookie to every port of a host. */
    private static void assertSignInOnAllServers(Cluster cluster) {
        try (Browser browser = new Browser()) {
            for (int server = 1; server <= SERVERS; server++) {
                browser.open(cluster.api(server).replace("http://127.0.0.1", "https://localhost")
                        + "/#/config/orders/pool.max");
                if (server == 1) {
                    browser.fill(".door input[name=user]", "ann");
                    browser.fill(".door input[name=password]", PASSWORD);
                    browser.press(Keys.ENTER);
                }
                browser.seeEditorText("17");
            }
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }
}
