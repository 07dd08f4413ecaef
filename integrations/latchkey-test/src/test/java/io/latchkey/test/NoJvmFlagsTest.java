package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test server needs neither JVM flags nor the journal library, and causes no JVM warning. */
@Tag("e2e")
class NoJvmFlagsTest {
    private static final String FLAGS = "--add-(opens|exports|modules|reads)=?.*|--patch-module.*|--illegal-access.*";
    /** Vert.x prints this when a busy machine stalls a thread; it is unrelated to JVM flags. */
    private static final String BLOCKED_THREAD_WARNING = "io.vertx.core.VertxException: Thread blocked";

    @Test
    void test_jvm_has_no_special_flags_or_optional_libraries() {
        assertThat(ManagementFactory.getRuntimeMXBean().getInputArguments())
                .noneMatch(argument -> argument.matches(FLAGS));
        assertThat(System.getProperty("java.class.path")).doesNotContain("chronicle", "picocli");
    }

    @Test
    void single_server_starts_in_a_jvm_without_options() throws Exception {
        assertThat(java(1))
                .contains("start 1: serving after")
                .contains("start 2: ")
                .doesNotContain("Exception");
    }

    /** The tests' own JVM does not verify classes, which hides a missing library until it is called. */
    @Test
    void http_api_validates_and_publishes_in_a_jvm_without_options() throws Exception {
        assertThat(run(start(PublishOverHttp.class))).contains("valid: 201", "invalid: 422");
    }

    @Test
    void three_servers_start_in_a_jvm_without_options() throws Exception {
        assertThat(java(3))
                .contains("start 1: serving after")
                .contains("start 2: ")
                .doesNotContain("Exception");
    }

    private static String java(int servers) throws IOException, InterruptedException {
        return run(start(StartUp.class, "2", Integer.toString(servers)));
    }

    private static String run(Process process) throws IOException, InterruptedException {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).as("JVM warnings").doesNotContain("WARNING:");
        System.out.println(output);
        return output.replace(BLOCKED_THREAD_WARNING, "");
    }

    private static Process start(Class<?> main, String... arguments) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-cp", classPath(), main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /** Returns the class path without this module's test dependencies. */
    private static String classPath() {
        List<String> all = Arrays.asList(System.getProperty("java.class.path").split(File.pathSeparator));
        return String.join(
                File.pathSeparator,
                all.stream()
                        .filter(entry -> !entry.matches(
                                ".*(junit|logback|curator|zookeeper|epoll|archunit|assertj|spring(?!-core)).*\\.jar"))
                        .toList());
    }
}
