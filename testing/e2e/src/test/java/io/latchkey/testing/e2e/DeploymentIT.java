package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the production deployment page, and then those for replacing a failed host. Each host is a
 * directory with its own ports, and this test stands in for scp, apt and systemd, which the package tests cover.
 */
@Tag("long")
class DeploymentIT {
    private static final Path PAGE = Repository.ROOT.resolve("docs/run/deployment.md");
    private static final Path OPERATIONS = Repository.ROOT.resolve("docs/run/operations.md");
    private static final Pattern STEP =
            Pattern.compile("(?ms)^\\*\\*On (your workstation|each server|the new server)\\*\\*.*?^```sh\n(.*?)^```");
    private static final Pattern ADDRESS = Pattern.compile("([a-d]\\.example):(\\d+)");
    private static final Pattern PORT_SETTING = Pattern.compile("(?m)(?<=[pP]ort: )\\d+$");
    private static final List<String> HOSTS = List.of("a.example", "b.example", "c.example");
    private static final String NEW_HOST = "d.example";

    /** Runs commands without root or other hosts, and answers prompts. */
    private static final String PRELUDE = """
            sudo() { case $1 in apt | systemctl) ;; *) "$@" ;; esac; }
            scp() { mkdir -p "${4%:}" && cp -r "$3" "${4%:}/HOST"; }
            latchkey() {
              case $* in
                login) command latchkey login --user admin --password-file cluster/admin.password ;;
                *) command latchkey "$@" ;;
              esac
            }
            """;

    @TempDir
    Path dir;

    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, Program> servers = new HashMap<>();
    private final StringBuilder exports = new StringBuilder();

    @AfterEach
    void stopServers() {
        servers.values().forEach(Program::close);
    }

    @Test
    void deployment_guide_yields_a_secured_cluster_that_survives_a_server_failure() throws Exception {
        Tools.require("curl");
        assertThat(steps(PAGE)).hasSameSizeAs(ManualPages.blocks(PAGE).toList());
        assertThat(follow(PAGE)).contains("lock acquired");

        assertThat(onWorkstation("""
                        curl -s --cacert cluster/ca.crt https://b.example:8080/api/v1/namespaces
                        LATCHKEY_LOGIN_FILE=none latchkey lock x --server b.example:2281 --tls -- true || echo "anonymous lock failed"
                        """)).contains("sign-in-required", "anonymous lock failed");

        servers.get(HOSTS.get(0)).kill();
        HOSTS.subList(1, HOSTS.size()).forEach(this::awaitReady);
        assertThat(onWorkstation("""
                        latchkey status || [ $? = 5 ]
                        latchkey put orders/pool.max 31
                        latchkey lock x --server a.example:2281,b.example:2281 --tls -- echo "lock acquired"
                        """)).contains("lock acquired");

        String replacement = follow(OPERATIONS);
        assertThat(replacement.substring(replacement.lastIndexOf("signed in to")))
                .containsPattern("(?m)^4 +https://\\S+ +follower +yes")
                .doesNotContain("is not connected", "is not a member");
    }

    private static List<MatchResult> steps(Path page) throws IOException {
        return STEP.matcher(Files.readString(page)).results().toList();
    }

    /** Returns the output on the workstation. */
    private String follow(Path page) throws Exception {
        StringBuilder output = new StringBuilder();
        for (MatchResult step : steps(page)) {
            String commands = step.group(2);
            switch (step.group(1)) {
                case "each server" -> deploy(HOSTS, commands);
                case "the new server" -> deploy(List.of(NEW_HOST), commands);
                default -> output.append(onWorkstation(commands));
            }
        }
        return output.toString();
    }

    private void deploy(List<String> hosts, String commands) throws Exception {
        assertThat(commands).endsWith("sudo systemctl start latchkey\n");
        for (String host : hosts) {
            Path root = dir.resolve(host);
            for (String packaged : List.of("etc", "var/lib", "var/log")) {
                Files.createDirectories(root.resolve(packaged).resolve("latchkey"));
            }
            run(root, inRoot(root, commands).replace(" -g latchkey", ""));
            Path config = root.resolve("etc/latchkey/latchkey.yaml");
            String settings = PORT_SETTING
                    .matcher(onLoopback(inRoot(root, Files.readString(config))))
                    .replaceAll(port -> String.valueOf(port(host, port.group())))
                    // these servers run without the optimizing compiler, where the default costs seconds per password
                    .replace("\nhttp:\n", "\nhttp:\n  passwordRounds: 10000\n");
            // a busy test machine must not look like a failed peer
            Files.writeString(config, settings + "engine: {syncLimitMs: 20000}\n");
            servers.put(
                    host,
                    Program.latchkey(dir.resolve(host + ".log"), List.of("server", "--config", config.toString())));
        }
        hosts.forEach(this::awaitReady);
    }

    private void awaitReady(String host) {
        String probe = "https://localhost:" + port(host, "8080") + "/readyz";
        String ca = dir.resolve("cluster/ca.crt").toString();
        Waiting.until(
                host + " is ready",
                servers.get(host)::output,
                () -> new ProcessBuilder("curl", "-sf", "--cacert", ca, probe)
                                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                .start()
                                .waitFor()
                        == 0);
    }

    private int port(String host, String documented) {
        return ports.computeIfAbsent(host + ":" + documented, key -> Ports.free());
    }

    private static String inRoot(Path root, String text) {
        return text.replaceAll("(?<= )/(etc|var)/", root + "/$1/");
    }

    private String onLoopback(String text) {
        return ADDRESS.matcher(text).replaceAll(address -> "localhost:" + port(address.group(1), address.group(2)));
    }

    private String onWorkstation(String commands) throws Exception {
        String output = run(dir, exports + commands);
        commands.lines()
                .filter(line -> line.startsWith("export "))
                .forEach(line -> exports.append(line).append('\n'));
        return output;
    }

    private String run(Path directory, String commands) throws IOException, InterruptedException {
        String script = onLoopback(commands);
        Map<String, String> environment = Map.of(
                "HOME", dir.toString(),
                "LATCHKEY_LOGIN_FILE", dir.resolve("login").toString(),
                "PATH", Repository.DISTRIBUTION.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        List<String> shell = List.of("bash", "-ec", "cd \"$1\"\n" + PRELUDE + script, "bash", directory.toString());
        try (Program program = Program.start(Files.createTempFile(dir, "shell", ".log"), shell, environment)) {
            assertThat(program.awaitExit())
                    .as("%s%n%s", script, program.output())
                    .isZero();
            return program.output();
        }
    }
}
