package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit of a JVM that has gray values and has not closed its client. */
@Tag("e2e")
@LatchkeyTest
class CrashReportTest {
    static final class Program {
        private Program() {}

        public static void main(String[] args) throws Exception {
            String exitMode = args[1];
            if (exitMode.equals("handler")) {
                Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
                    System.err.println("handled " + error);
                    System.exit(1);
                });
            }
            ClientOptions options = ClientOptions.builder(args[0])
                    .connectTimeout(Waiting.DEADLINE)
                    .sessionTimeout(Waiting.SESSION)
                    .build();
            ConfigClient.connect(options).view(exitMode).ready(Waiting.DEADLINE);
            Thread failing = new Thread(() -> {
                throw new IllegalStateException("secret");
            });
            failing.setDaemon(!exitMode.equals("worker"));
            if (exitMode.equals("main")) {
                throw new IllegalStateException("secret");
            }
            failing.start();
            failing.join();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "main, 1, the application failed with java.lang.IllegalStateException",
        "worker, 0, the application failed with java.lang.IllegalStateException",
        "handler, 1, the application exited after an uncaught exception",
        "daemon, 0, ''"
    })
    void uncaught_exception_that_terminates_the_process_is_reported_as_a_crash(
            String exitMode, int status, String reason, LatchkeyServer server, ConfigClient admin, @TempDir Path dir)
            throws Exception {
        Waiting.get(admin.publish(exitMode + "/max", "1"));
        GrayRelease gray = new GrayRelease(server, exitMode).start("{'key': 'max', 'value': '2'}");
        Path log = dir.resolve("log");
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        server.connectString(),
                        exitMode)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(program.waitFor(Waiting.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        } finally {
            program.destroyForcibly();
        }

        assertThat(program.exitValue()).isEqualTo(status);
        assertThat(Files.readString(log)).contains("java.lang.IllegalStateException: secret");
        List<String> expected =
                reason.isEmpty() ? List.of() : List.of("offline [max: unhealthy: crashed: " + reason + "]");
        Waiting.until(expected.toString(), () -> gray.reports().equals(expected));
    }
}
