package io.latchkey.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HttpClientsTest {
    /** Runs in a separate JVM, because it would stop the clients of concurrent tests. */
    static final class Program {
        public static void main(String[] args) throws InterruptedException {
            Set<Thread> before = Thread.getAllStackTraces().keySet();
            HttpClient client = HttpClients.plaintext(Duration.ofSeconds(1));
            Set<Thread> started = new HashSet<>(Thread.getAllStackTraces().keySet());
            started.removeAll(before);

            HttpClients.stopAll();

            for (Thread thread : started) {
                thread.join(Duration.ofMinutes(1).toMillis());
            }
            System.out.print(started.size() + " started, "
                    + started.stream().filter(Thread::isAlive).count() + " alive");
            Reference.reachabilityFence(client);
        }
    }

    @Test
    void stop_all_terminates_the_selector_thread_that_would_delay_the_exit() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process program = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), Program.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        assertThat(program.getInputStream()).hasContent("1 started, 0 alive");
        assertThat(program.waitFor()).isZero();
    }
}
