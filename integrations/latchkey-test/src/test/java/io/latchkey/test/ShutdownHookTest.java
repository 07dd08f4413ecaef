package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import java.io.File;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends SIGTERM to a process that has not closed its clients. */
@LatchkeyTest
@Tag("e2e")
class ShutdownHookTest {
    private static final Duration SESSION = Duration.ofSeconds(40);

    /** Holds a lock in a shutdown hook, as applications do, and exits when the test creates the file. */
    static final class Program {
        private Program() {}

        public static void main(String[] args) throws Exception {
            ClientOptions options = ClientOptions.builder(args[0])
                    .owner("program")
                    .sessionTimeout(SESSION)
                    .build();
            LockClient locks = LockClient.connect(options);
            locks.lock("work").acquire();
            Path end = Path.of(args[1]);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                while (!Files.exists(end)) {
                    LockSupport.parkNanos(1_000_000);
                }
            }));
            ConfigClient.connect(options).view("orders").ready(Waiting.DEADLINE);
            new CountDownLatch(1).await();
        }
    }

    private static String deliveryStatus(LatchkeyServer server) {
        URI uri = URI.create(server.httpUrl() + "/api/v1/namespaces/orders/delivery");
        return HttpClient.newHttpClient()
                .sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .join()
                .body();
    }

    @Test
    void sigterm_deregisters_the_instance_but_keeps_its_locks_exactly_until_exit(
            LatchkeyServer server, ConfigClient admin, LockClient other, @TempDir Path dir) throws Exception {
        Waiting.get(admin.publish("orders/pool.max", "20"));
        Path exitFile = dir.resolve("end");
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        server.connectString(),
                        exitFile.toString())
                .redirectErrorStream(true)
                .redirectOutput(new File(dir.toFile(), "log"))
                .start();
        try {
            Waiting.until(
                    "the instance is subscribed", () -> deliveryStatus(server).contains("\"instance\":\"program\""));
            program.destroy();
            Waiting.until(
                    "the instance has deregistered",
                    () -> !deliveryStatus(server).contains("\"instance\":\"program\""));
            assertThat(program.isAlive()).isTrue();
            assertThat(other.lock("work").tryAcquire())
                    .as("the lock is still in use")
                    .isEmpty();
            Files.createFile(exitFile);
            assertThat(program.waitFor(Waiting.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(other.lock("work").tryAcquire(SESSION.dividedBy(2)))
                    .as("the lock is released before the session timeout")
                    .isPresent();
        } finally {
            program.destroyForcibly();
        }
    }
}
