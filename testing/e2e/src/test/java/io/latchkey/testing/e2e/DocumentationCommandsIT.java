package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the shell commands of each documentation page in order. */
@Tag("e2e")
class DocumentationCommandsIT {
    /** Runs a page's commands, after the setup script with the page's name in the same directory. */
    private static final Path READER =
            Path.of("src", "test", "resources", "pages", "reader.sh").toAbsolutePath();

    /** A stub that records its arguments, one per line, followed by an empty line. */
    private static final String STUB = """
            #!/bin/sh
            printf '%s\\n' "${0##*/}" "$@" "" >>"$HOME/typed"
            """;

    /**
     * Consumes the program that an interpreter reads from standard input, which the shell would otherwise run as
     * commands.
     */
    private static final String READS = "cat >>\"$HOME/typed\"\necho >>\"$HOME/typed\"\n";

    /** A fixed date, so that both shells produce the same arguments. */
    private static final String DATE = "#!/bin/sh\necho 2026-12-24T16:00:00Z\n";

    private static final List<String> PROGRAMS = List.of(
            "latchkey latchkey-bench latchkey-faults latchkey-rehearsal latchkey-sim test lint mvn java npm pip curl openssl git age gpg sudo scp docker kubectl helm head cksum sleep"
                    .split(" "));

    @TempDir
    Path dir;

    static List<Path> pages() throws IOException {
        return ManualPages.all();
    }

    static List<Path> mainPages() {
        return Stream.of("command-line", "locks")
                .map(name -> Repository.ROOT.resolve("docs/use/" + name + ".md"))
                .toList();
    }

    /** The other pages whose commands need a running server. Chinese pages repeat them; the excluded pages have their own tests. */
    static List<Path> otherPages() throws IOException {
        return ManualPages.all().stream()
                .filter(page -> !mainPages().contains(page))
                .filter(
                        page -> page.toString()
                                .matches(
                                        ".*/(use|run|migrate)/(?!install|kubernetes|kustomize|deployment|python|node|.*tutorial|rollout-p)[a-z-]+\\.md"))
                .toList();
    }

    /** Pastes all blocks of a page into a shell, and returns the arguments of each program that it runs. */
    private List<List<String>> recordedCommands(Path page, String... shell) throws Exception {
        Tools.require(shell[0]);
        Path home = Files.createDirectory(dir.resolve(page.getFileName() + "-" + shell[0]));
        Path bin = Files.createDirectory(home.resolve("bin"));
        Files.createFile(Files.createDirectory(home.resolve("HOST")).resolve("latchkey.yaml")); // For HOST/*.
        for (String program :
                Stream.concat(PROGRAMS.stream(), Stream.of("python3", "node")).toList()) {
            String stub = PROGRAMS.contains(program) ? STUB : STUB + READS;
            assertThat(Files.writeString(bin.resolve(program), stub).toFile().setExecutable(true))
                    .isTrue();
        }
        assertThat(Files.writeString(bin.resolve("date"), DATE).toFile().setExecutable(true))
                .isTrue();
        String blocks = ManualPages.blocks(page).collect(Collectors.joining()).replaceAll("/(tmp|var|etc)/", dir + "/");
        ProcessBuilder builder = new ProcessBuilder(shell)
                .directory(home.toFile())
                .redirectInput(Files.writeString(home.resolve("blocks"), blocks).toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("said").toFile());
        builder.environment().put("HOME", home.toString());
        builder.environment().merge("PATH", bin.toString(), (path, first) -> first + File.pathSeparator + path);
        builder.start().waitFor();
        return Stream.of(Files.readString(home.resolve("typed"))
                        .replace(home.toString(), "~")
                        .split("\n\n+"))
                .map(command -> List.of(command.split("\n")))
                .toList();
    }

    /** An interactive zsh, the default on macOS, treats comments as arguments. */
    @ParameterizedTest
    @MethodSource("pages")
    void bash_and_zsh_parse_the_documented_commands_identically(Path page) throws Exception {
        List<List<String>> commands = recordedCommands(page, "bash", "--norc", "-i");
        assertThat(commands).isNotEmpty().allSatisfy(words -> assertThat(words).doesNotContain("#"));
        assertThat(recordedCommands(page, "zsh", "-f", "-i")).containsExactlyInAnyOrderElementsOf(commands);
        Path english = page.resolveSibling(page.getFileName().toString().replace(".zh", ""));
        if (!english.equals(page)) {
            assertThat(recordedCommands(english, "bash", "--norc", "-i"))
                    .as("the English page")
                    .containsAll(commands);
        }
    }

    @ParameterizedTest
    @MethodSource("mainPages")
    void commands_of_the_main_pages_succeed_in_order(Path page) throws Exception {
        runCommands(page);
    }

    @ParameterizedTest
    @MethodSource("otherPages")
    @Tag("long")
    void commands_of_the_other_pages_succeed_in_order(Path page) throws Exception {
        runCommands(page);
    }

    private void runCommands(Path page) throws Exception {
        Stream.of("curl", "git", "jq", "openssl", "python3").forEach(Tools::require);
        Path key = Files.writeString(dir.resolve("apollo.key"), "only this server knows it");
        String adapterSettings = "adapters: [nacos, apollo, spring-cloud-config]\n  apolloKeyFile: " + key
                + "\n  nacosGrpcPort: " + Ports.free();
        try (Cluster cluster = Cluster.startedWithHttp(dir, 1, adapterSettings)) {
            String commands = localize(ManualPages.blocks(page).collect(Collectors.joining()), cluster);
            String name = page.getFileName().toString().replace(".md", "");
            Path output = dir.resolve("said");
            ProcessBuilder reader = new ProcessBuilder(
                            "bash",
                            READER.toString(),
                            Files.writeString(dir.resolve("commands"), commands).toString(),
                            name)
                    .directory(Files.createDirectory(dir.resolve("desk")).toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            reader.environment()
                    .putAll(Map.of(
                            "HOME",
                            dir.toString(),
                            "LATCHKEY_API",
                            cluster.api(1),
                            "LATCHKEY_SERVER",
                            cluster.server(1),
                            "LATCHKEY_LOGIN_FILE",
                            dir.resolve("login").toString()));
            String bin = Repository.DISTRIBUTION.resolve("bin").toString();
            reader.environment().merge("PATH", bin, (path, first) -> first + File.pathSeparator + path);
            assertThat(reader.start().waitFor()).as(Files.readString(output)).isZero();
        }
    }

    /**
     * Replaces the example addresses with this server's, and removes the option that needs a real Apollo config
     * service.
     */
    private String localize(String commands, Cluster cluster) {
        return commands.replace("bin/latchkey", "latchkey")
                .replaceAll("(?<= )/(etc|var|tmp)/", dir + "/$1/")
                .replace(" --released http://apollo-config.example:8080", "")
                .replaceAll("https?://([a-z-]+\\.example|[abc]):8080|localhost:808\\d", cluster.api(1))
                .replace("localhost:2181", cluster.server(1));
    }
}
