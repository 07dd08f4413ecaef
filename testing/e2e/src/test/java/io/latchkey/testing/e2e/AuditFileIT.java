package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.client.testing.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a server repeatedly while clients publish, and rotates its audit file as a log collector does. */
@Tag("long")
class AuditFileIT {
    private static final String KEY = "the administrator's own key";
    private static final int WRITERS = 4;
    private static final int KILLS = 6;
    private static final int WRITES_BETWEEN = 60;
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path dir;

    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = Ports.free();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private volatile boolean stopping;

    private Program start(Path file) {
        Program server = Program.latchkey(
                dir.resolve("server-" + acknowledged + ".log"),
                List.of(
                        "server",
                        "--data-dir",
                        dir.resolve("data").toString(),
                        "--client-port",
                        "0",
                        "--http-port",
                        "" + port,
                        "--http-admin-key",
                        KEY,
                        "--http-password-rounds",
                        "10000",
                        "--http-audit-file",
                        file.toString()));
        server.awaitOutput("is accepting clients");
        return server;
    }

    private HttpResponse<String> send(String method, String path, String body)
            throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + port + "/api/v1/" + path);
        return http.send(
                HttpRequest.newBuilder(address)
                        .headers("Authorization", "Bearer " + KEY, "Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    private void publish(String key) {
        for (int i = 0; !stopping; i++) {
            try {
                if (send("PUT", "namespaces/orders/keys/" + key, "" + i).statusCode() < 300) {
                    acknowledged.incrementAndGet();
                }
            } catch (IOException e) {
                LockSupport.parkNanos(10_000_000); // the server is down
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private static List<JsonNode> lines(List<Path> files) throws IOException {
        List<JsonNode> lines = new ArrayList<>();
        for (Path file : files) {
            for (String line : Files.readAllLines(file)) {
                lines.add(JSON.readTree(line));
            }
        }
        return lines;
    }

    @Test
    @Tag("access-60")
    void audit_file_has_every_record_exactly_once_across_kills_and_rotation() throws Exception {
        Path file = Files.createDirectory(dir.resolve("log")).resolve("audit.json");
        List<Path> files = new ArrayList<>();
        List<Thread> writers = new ArrayList<>();
        Program server = start(file);
        try {
            assertThat(send("PUT", "access/users/ann", "{\"password\": \"correct horse\", \"roles\": [\"admin\"]}")
                            .statusCode())
                    .isEqualTo(200);
            for (int i = 0; i < WRITERS; i++) {
                String key = "k" + i;
                writers.add(new Thread(() -> publish(key), "writer " + key));
            }
            writers.forEach(Thread::start);
            for (int kill = 1; kill <= KILLS; kill++) {
                int target = acknowledged.get() + WRITES_BETWEEN;
                Waiting.until("more writes are acknowledged", server::output, () -> acknowledged.get() >= target);
                server.kill();
                if (kill % 2 == 0) {
                    files.add(Files.move(file, file.resolveSibling("audit.json." + kill)));
                }
                server = start(file);
            }
            stopping = true;
            for (Thread writer : writers) {
                writer.join();
            }
            List<JsonNode> auditLog = new ArrayList<>();
            JSON.readTree(send("GET", "access/audit?limit=10000", "").body())
                    .path("records")
                    .forEach(record -> auditLog.add(0, record));
            assertThat(auditLog).hasSizeGreaterThan(KILLS * WRITES_BETWEEN);
            files.add(file);
            Waiting.until(
                    "the last record is received", () -> lines(files).contains(auditLog.get(auditLog.size() - 1)));
            assertThat(lines(files)).isEqualTo(auditLog);
        } finally {
            stopping = true;
            writers.forEach(Thread::interrupt);
            server.close();
        }
    }
}
