package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nobody has to open a module of the JDK, or to have a journal library. */
@Tag("e2e")
class NoJvmFlagsTest {
    private static final String FLAGS = "--add-(opens|exports|modules|reads)=?.*|--patch-module.*|--illegal-access.*";
    /** What Vert.x prints of a thread that a busy machine lets wait; it says nothing of flags. */
    private static final String WAITED = "io.vertx.core.VertxException: Thread blocked";

    @Test
    void the_tests_of_this_module_run_without_flags() {
        assertThat(ManagementFactory.getRuntimeMXBean().getInputArguments())
                .noneMatch(argument -> argument.matches(FLAGS));
        assertThat(System.getProperty("java.class.path")).doesNotContain("chronicle", "picocli");
    }

    @Test
    void a_fresh_jvm_without_any_option_runs_it() throws Exception {
        assertThat(java(1))
                .contains("start 1: serving after")
                .contains("start 2: ")
                .doesNotContain("Exception");
    }

    @Test
    void and_three_of_them() throws Exception {
        assertThat(java(3))
                .contains("start 1: serving after")
                .contains("start 2: ")
                .doesNotContain("Exception");
    }

    /** Spring Boot 3 puts Netty 4.1 in its place, which has no such class. */
    @Test
    void with_an_older_netty_it_says_what_to_change() throws Exception {
        Process process = start(1, classPath().replaceAll("[^:]*/netty-transport-4[^:]*", ""));
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isNotZero();
        assertThat(said).contains("IllegalStateException: latchkey-test requires Netty 4.2", "netty.version");
    }

    private static String java(int servers) throws IOException, InterruptedException {
        Process process = start(servers, classPath());
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        System.out.println(said);
        return said.replace(WAITED, "");
    }

    private static Process start(int servers, String classPath) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        classPath,
                        StartUp.class.getName(),
                        "2",
                        Integer.toString(servers))
                .redirectErrorStream(true)
                .start();
    }

    /** Without what only tests of this module need. */
    private static String classPath() {
        List<String> all = Arrays.asList(System.getProperty("java.class.path").split(File.pathSeparator));
        return String.join(
                File.pathSeparator,
                all.stream()
                        .filter(entry -> !entry.matches(
                                ".*(junit|logback|curator|zookeeper|archunit|assertj|snakeyaml|spring).*\\.jar"))
                        .toList());
    }
}
