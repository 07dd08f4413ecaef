package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Runs commands through the launcher in the environment of a server, as {@code kubectl exec} does. */
@Tag("e2e")
class CommandJvmOptionsIT {
    @TempDir
    Path dir;

    private String run(Map<String, String> environment, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, Repository.DISTRIBUTION.resolve("bin/latchkey").toString());
        try (Program program = Program.start(Files.createTempFile(dir, "output", ""), command, environment)) {
            assertThat(program.awaitExit()).as(program.output()).isZero();
            return program.output();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"LATCHKEY_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void options_of_a_server_do_not_affect_a_command(String variable) throws Exception {
        try (ServerSocket bound = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            String options = """
                    -XX:+UseZGC -Xms2g -Xmx1g -verbose:gc -Xlog:gc:file=%1$s/gc.log -javaagent:%1$s/agent.jar
                    -Dcom.sun.management.jmxremote.host=127.0.0.1 -Dcom.sun.management.jmxremote.port=%2$d
                    -agentlib:jdwp=transport=dt_socket,server=y,address=127.0.0.1:%2$d
                    """.formatted(dir, bound.getLocalPort());

            assertThat(run(Map.of(variable, options), "--version")).isEqualTo(run(Map.of(), "--version"));
        }
        assertThat(dir.resolve("gc.log")).doesNotExist();
    }

    @Test
    void properties_and_the_maximum_heap_keep_their_quoting_and_precedence() throws Exception {
        Path options = Files.writeString(dir.resolve("options"), "-XX:+UseG1GC -Dnested='a b'");
        Path arguments = Files.writeString(dir.resolve("arguments"), """
                # the server's -Dcommented=out
                -XX:+UseZGC "-Descaped=a\\\\b\\
                    c" -XX:VMOptionsFile=%s
                """.formatted(options));
        Map<String, String> environment = Map.of(
                "JAVA_TOOL_OPTIONS", "-Djavax.net.ssl.trustStore='/my certs/ca.p12' -Dfirst=tool",
                "JDK_JAVA_OPTIONS", "--add-opens java.base/java.io=ALL-UNNAMED @" + arguments,
                "LATCHKEY_JAVA_OPTS", "-Xmx300m -Dpassword=it's#$HOME\"\\ -Dfirst=latchkey -Dlast=latchkey",
                "_JAVA_OPTIONS", "-Dlast=underscore",
                "LATCHKEY_COMMAND_JAVA_OPTS", "-XshowSettings:properties -XX:+PrintCommandLineFlags");

        assertThat(run(environment, "--version"))
                .contains(
                        "javax.net.ssl.trustStore = /my certs/ca.p12\n",
                        "password = it's#$HOME\"\\\n",
                        "escaped = a\\bc\n",
                        "nested = a b\n",
                        "first = latchkey\n",
                        "last = underscore\n",
                        "MaxHeapSize=" + (300 << 20))
                .doesNotContain("commented");
    }

    @Tag("long")
    @Test
    void chosen_collector_replaces_the_default_one() throws Exception {
        String options = "-XX:+UseParallelGC -Xlog:gc";
        // The AOT caches are shared with other tests, so create them with the default collectors.
        run(Map.of(), "--create-cache");
        run(Map.of(), "server", "--create-cache");

        String command = run(Map.of("LATCHKEY_COMMAND_JAVA_OPTS", options), "--version");
        String server = run(Map.of("JAVA_TOOL_OPTIONS", options), "server", "--help");
        assertThat(command).contains("Using Parallel");
        assertThat(server).contains("Using Parallel");
    }

    @Test
    void unusable_option_files_cause_only_a_warning() throws Exception {
        Path cycle = dir.resolve("cycle");
        Files.writeString(cycle, "@" + cycle);

        assertThat(run(Map.of("LATCHKEY_JAVA_OPTS", "@" + cycle + " @" + dir.resolve("missing")), "--version"))
                .contains("cycle: option files must not be nested", "missing: the file must exist");
    }

    @Test
    void program_under_a_lock_receives_the_variables_of_the_caller() throws Exception {
        String port = String.valueOf(Ports.free());
        List<String> arguments =
                List.of("server", "--data-dir", dir + "/data", "--client-port", port, "--http-port", "0");
        try (Program server = Program.latchkey(dir.resolve("server"), arguments)) {
            server.awaitOutput("is accepting clients");
            Map<String, String> environment =
                    Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Da='b c'", "LATCHKEY_SERVER", "localhost:" + port);

            assertThat(run(environment, "lock", "job", "--", "sh", "-c", "env | grep 'JAVA.*OPTIONS'"))
                    .isEqualTo("JAVA_TOOL_OPTIONS=-XX:+UseG1GC -Da='b c'\n");
        }
    }
}
