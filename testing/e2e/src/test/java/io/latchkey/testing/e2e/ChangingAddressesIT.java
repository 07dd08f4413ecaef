package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.client.testing.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs servers with the Kubernetes configuration on separate hosts, and restarts them with new IP addresses, as happens
 * to pods.
 */
@Tag("long")
class ChangingAddressesIT {
    private static final Path SCRIPT = Path.of("src/test/resources/package/hosts.sh");
    private static final Path CONFIG = Repository.DISTRIBUTION.resolve("kubernetes/base/latchkey.yaml");
    private static final int NO_HOSTS = 77;
    private static final int SERVERS = 3;

    @TempDir
    Path dir;

    private final Program[] servers = new Program[SERVERS + 1];
    private int runs;

    private Program script(Map<String, String> environment, String... words) {
        List<String> command = new ArrayList<>(List.of("sh", SCRIPT.toString(), dir.toString()));
        command.addAll(List.of(words));
        return Program.start(dir.resolve("run-" + runs++), command, environment);
    }

    private String run(String... words) throws InterruptedException {
        try (Program program = script(Map.of(), words)) {
            int exitCode = program.awaitExit();
            assumeTrue(exitCode != NO_HOSTS, "cannot create network namespaces");
            assertThat(exitCode).as(program.output()).isZero();
            return program.output();
        }
    }

    @BeforeEach
    void createNetwork() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "requires root");
        run("up");
    }

    @AfterEach
    void removeNetwork() throws Exception {
        for (Program server : servers) {
            if (server != null) {
                server.close();
            }
        }
        run("down");
    }

    private static String name(int server) {
        return "latchkey-" + server + ".latchkey-servers";
    }

    private void start(int server, String address) throws InterruptedException {
        run("move", "" + server, address, name(server));
        Map<String, String> environment = Map.of(
                "LATCHKEY_ID",
                "" + server,
                "LATCHKEY_PEERS_SERVERS",
                "1=" + name(1) + ":2888,2=" + name(2) + ":2888,3=" + name(3) + ":2888",
                "LATCHKEY_PEERS_SECRET_FILE",
                dir.resolve("secret").toString(),
                "LATCHKEY_CLIENT_SIGN_IN_REQUIRED",
                "false",
                "LATCHKEY_DATA_DIR",
                dir.resolve("data-" + server).toString());
        servers[server] = script(
                environment,
                "run",
                "" + server,
                Program.java(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                Program.JAR.toString(),
                "server",
                "--config",
                CONFIG.toAbsolutePath().toString());
    }

    private String latchkey(int server, String... words) throws InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("run", "" + server, Program.java(), "-XX:TieredStopAtLevel=1", "-jar", Program.JAR.toString()));
        command.addAll(List.of(words));
        return run(command.toArray(String[]::new));
    }

    @Test
    void servers_reconnect_after_restarting_with_new_ip_addresses() throws Exception {
        Files.writeString(dir.resolve("secret"), "only these three know it");
        for (int server = 1; server <= SERVERS; server++) {
            start(server, "10.99.1." + server);
        }
        for (int server = 1; server <= SERVERS; server++) {
            servers[server].awaitOutput("is serving clients");
            servers[server].awaitOutput("is accepting clients");
        }
        latchkey(1, "put", "app/greeting", "hello");
        for (int server = SERVERS; server >= 1; server--) {
            servers[server].terminate();
            servers[server].awaitExit();
            start(server, "10.99.2." + server);
            servers[server].awaitOutput("is serving clients");
            servers[server].awaitOutput("is accepting clients");
        }
        assertThat(latchkey(2, "get", "app/greeting")).isEqualTo("hello\n");
    }
}
