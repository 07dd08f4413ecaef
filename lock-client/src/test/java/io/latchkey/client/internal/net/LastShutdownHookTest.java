package io.latchkey.client.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastShutdownHookTest {
    /** The JVM starts hooks in an arbitrary order, so there are enough of both kinds to cover every order. */
    private static final int HOOKS = 12;

    static final class Program {
        private Program() {}

        @SuppressWarnings("SystemOut")
        public static void main(String[] args) throws IOException {
            if (args[0].equals("child")) {
                new ProcessBuilder("cat").start();
            }
            Thread.Builder hooks = args[0].equals("virtual") ? Thread.ofVirtual() : Thread.ofPlatform();
            AtomicInteger returned = new AtomicInteger();
            for (int i = 0; i < HOOKS; i++) {
                long workNanos = TimeUnit.MILLISECONDS.toNanos(50L * i);
                Runtime.getRuntime().addShutdownHook(hooks.unstarted(() -> {
                    LockSupport.parkNanos(workNanos);
                    returned.incrementAndGet();
                }));
                LastShutdownHook.register(() -> System.out.println(returned.get()));
            }
            LastShutdownHook.register(() -> System.out.println("cancelled")).run();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"platform", "virtual"})
    void actions_run_after_all_hooks_of_the_application(String hooks) throws Exception {
        assertThat(output(hooks)).hasSize(HOOKS).containsOnly(Integer.toString(HOOKS));
    }

    @Test
    void actions_are_skipped_if_a_child_process_outlives_the_jvm() throws Exception {
        assertThat(output("child")).isEmpty();
    }

    private static List<String> output(String variant) throws IOException {
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        variant)
                .start();
        try {
            return program.inputReader().lines().toList();
        } finally {
            program.destroyForcibly();
        }
    }
}
