package io.latchkey.client.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class LastShutdownHookTest {
    /** The JVM starts hooks in an arbitrary order, so there are enough of both kinds to cover every order. */
    private static final int HOOKS = 12;

    static final class Program {
        private Program() {}

        @SuppressWarnings("SystemOut")
        public static void main(String[] args) {
            AtomicInteger returned = new AtomicInteger();
            for (int i = 0; i < HOOKS; i++) {
                long workNanos = TimeUnit.MILLISECONDS.toNanos(50L * i);
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                    LockSupport.parkNanos(workNanos);
                    returned.incrementAndGet();
                }));
                LastShutdownHook.register(() -> System.out.println(returned.get()));
            }
            LastShutdownHook.register(() -> System.out.println("cancelled")).run();
        }
    }

    @Test
    void actions_run_after_all_hooks_of_the_application() throws Exception {
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName())
                .start();
        try {
            assertThat(program.inputReader().lines().toList()).hasSize(HOOKS).containsOnly(Integer.toString(HOOKS));
        } finally {
            program.destroyForcibly();
        }
    }
}
