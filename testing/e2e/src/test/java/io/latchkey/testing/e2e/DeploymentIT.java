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
 * directory with its own ports, and this test stands in for apt and systemd, which the package tests cover.
 */
@Tag("long")
class DeploymentIT {
    private static final Path PAGE = Repository.ROOT.resolve("docs/run/deployment.md");
    private static final Path OPERATIONS = Repository.ROOT.resolve("docs/run/operations.md");
    private static final Pattern STEP = Pattern.compile(
            "(?ms)^\\*\\*On (your workstation|each server|one server|the new server)\\*\\*.*?^```sh\n(.*?)^```");
    private static final Pattern ADDRESS = Pattern.compile("([a-d]\\.example|localhost):(\\d+)");
    private static final Pattern PORT_SETTING = Pattern.compile("(?m)(?<=[pP]ort: )\\d+$");
    private static final List<String> HOSTS = List.of("a.example", "b.example", "c.example");
    private static final String NEW_HOST = "d.example";

    /** Runs commands without root, and answers password prompts. */
    private static final String PRELUDE = """
            sudo() { case $1 in apt | systemctl) ;; *) "$@" ;; esac; }
            latchkey() {
              case $* in
                "users add "* | "login "*) command latchkey "$@" --password-file "$HOME/password" ;;
                *) command latchkey "$@" ;;
              esac
            }
            """;

    @TempDir
    Path dir;

    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, Program> servers = new HashMap<>();

    @AfterEach
    void stopServers() {
        servers.values().forEach(Program::close);
    }

    @Test
    void deployment_guide_yields_a_secured_cluster_that_survives_a_server_failure() throws Exception {
        List.of("openssl", "curl").forEach(Tools::require);
        Files.writeString(dir.resolve("password"), "correct horse battery");
        List<MatchResult> steps = STEP.matcher(Files.readString(PAGE)).results().toList();
        assertThat(steps).hasSameSizeAs(ManualPages.blocks(PAGE).toList());
        StringBuilder exports = new StringBuilder();
        String output = "";
        for (MatchResult step : steps) {
            String commands = step.group(2);
            switch (step.group(1)) {
                case "each server" -> onEachServer(commands);
                case "one server" -> onServer(HOSTS.get(0), commands);
                default -> {
                    output = onWorkstation(exports + commands);
                    commands.lines()
                            .filter(line -> line.startsWith("export "))
                            .forEach(line -> exports.append(line).append('\n'));
                }
            }
        }
        assertThat(output).contains("lock acquired");

        assertThat(onWorkstation(exports + """
                        latchkey access status
                        curl -s --cacert ca.crt https://b.example:8080/api/v1/namespaces
                        LATCHKEY_LOGIN_FILE=none latchkey lock x --server b.example:2281 --tls -- true || echo "anonymous lock failed"
                        """)).contains("sign-in-required", "anonymous lock failed");

        servers.get(HOSTS.get(0)).kill();
        HOSTS.subList(1, HOSTS.size()).forEach(this::awaitReady);
        String verification =
                steps.get(steps.size() - 1).group(2).replace("latchkey status", "latchkey status || [ $? = 5 ]");
        assertThat(onWorkstation(exports + verification)).contains("lock acquired");

        assertThat(replaceFailedHost(exports.toString()))
                .containsPattern("(?m)^4 +https://\\S+ +follower +yes")
                .doesNotContain("is not connected", "is not a member");
    }

    /** Returns the output of the last step, which verifies the cluster. */
    private String replaceFailedHost(String exports) throws Exception {
        String page = Files.readString(OPERATIONS);
        String output = "";
        for (MatchResult step : STEP.matcher(page).results().toList()) {
            if (step.group(1).equals("the new server")) {
                onServer(NEW_HOST, copiedSettings(page) + step.group(2));
                start(NEW_HOST);
                awaitReady(NEW_HOST);
            } else {
                output = onWorkstation(exports + step.group(2));
            }
        }
        return output;
    }

    /** Returns commands that write a deployed server's settings, with the ID and the servers from the page. */
    private static String copiedSettings(String page) throws IOException {
        String settings =
                find("(?s)<<'END'\n.*?\nEND\n", Files.readString(PAGE)).replace("127.0.0.1", "0.0.0.0");
        for (String edited : List.of("(?m)^id: \\d+", "  servers:\n(    .*\n)+")) {
            settings = settings.replaceFirst(edited, find(edited, page));
        }
        return "cp ../b.example/etc/latchkey/jvm.options .\ncat >latchkey.yaml " + settings;
    }

    private static String find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private void onEachServer(String commands) throws Exception {
        for (String host : HOSTS) {
            onServer(host, commands);
            if (commands.contains("systemctl restart")) {
                servers.get(host).terminate();
                servers.get(host).awaitExit();
                start(host);
                awaitReady(host);
            } else if (commands.contains("systemctl start")) {
                start(host);
            }
        }
        HOSTS.forEach(this::awaitReady);
    }

    private void start(String host) {
        Path config = dir.resolve(host).resolve("etc/latchkey/latchkey.yaml");
        servers.put(
                host, Program.latchkey(dir.resolve(host + ".log"), List.of("server", "--config", config.toString())));
    }

    private void awaitReady(String host) {
        String probe = "https://localhost:" + port(host, "8080") + "/readyz";
        Waiting.until(
                host + " is ready",
                servers.get(host)::output,
                () -> new ProcessBuilder(
                                        "curl",
                                        "-sf",
                                        "--cacert",
                                        dir.resolve("ca.crt").toString(),
                                        probe)
                                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                .start()
                                .waitFor()
                        == 0);
    }

    private int port(String host, String documented) {
        return ports.computeIfAbsent(host + ":" + documented, key -> Ports.free());
    }

    private void onServer(String host, String commands) throws Exception {
        Path root = dir.resolve(host);
        for (String packaged : List.of("etc", "var/lib", "var/log")) {
            Files.createDirectories(root.resolve(packaged).resolve("latchkey"));
        }
        String local = PORT_SETTING
                .matcher(commands)
                .replaceAll(port -> String.valueOf(port(host, port.group())))
                .replace("id: 1", "id: " + (HOSTS.indexOf(host) + 1))
                .replace(" -g latchkey", "")
                .replaceAll("(?<= )/(etc|var)/", root + "/$1/")
                // these servers run without the optimizing compiler, where the default costs seconds per password
                .replace("\nhttp:\n", "\nhttp:\n  passwordRounds: 10000\n")
                // a busy test machine must not look like a failed peer
                .replace("\nEND\n", "\nengine: {syncLimitMs: 20000}\nEND\n");
        run(root, host, local);
    }

    private String onWorkstation(String commands) throws Exception {
        return run(dir, "localhost", commands);
    }

    private String run(Path directory, String self, String commands) throws IOException, InterruptedException {
        String script = ADDRESS.matcher(commands)
                .replaceAll(address -> "localhost:"
                        + port(address.group(1).equals("localhost") ? self : address.group(1), address.group(2)));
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
