package io.latchkey.cli.config.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedCluster;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigRelease;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.Waiting;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The result of {@code put --wait} depends on exactly the command's keys, also on another server than the instance's. */
class DeliveryWaitTest {
    @TempDir
    private static Path dir;

    private static EmbeddedCluster cluster;
    private static ConfigClient client;

    @BeforeAll
    static void start() throws Exception {
        cluster = new EmbeddedCluster(dir, Map.of());
        client = ConfigClient.connect(ClientOptions.builder(cluster.connectString(1))
                .connectTimeout(Waiting.BOUND)
                .build());
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        cluster.close();
    }

    private static void subscribe(String namespace) throws InterruptedException {
        ConfigView view = client.view(namespace).ready(Waiting.BOUND);
        view.onChange(change -> {
            if (!"good".equals(change.after())) {
                view.refuse(change.key(), "the value must be good");
            }
        });
    }

    private static String file(String name, String content) throws Exception {
        return "--file=" + Files.writeString(dir.resolve(name), content);
    }

    private static CliRun put(String... arguments) {
        List<String> all = new ArrayList<>(List.of("put", "--wait", "300s", "--api", cluster.api(2)));
        all.addAll(List.of(arguments));
        return CliRun.of(all.toArray(String[]::new));
    }

    private static void assertRefused(CliRun run, String key) {
        assertThat(run.exitCode()).as(run.out()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("refused: " + key);
    }

    private static void assertApplied(CliRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("1 of 1").doesNotContain("unconfirmed");
    }

    @Test
    void a_repeated_command_waits_for_its_unchanged_keys_and_no_others() throws Exception {
        subscribe("retry");
        assertRefused(put("retry", file("a", "bad"), file("b", "good")), "a");

        assertRefused(put("retry", file("a", "bad"), file("b", "good")), "a");
        assertRefused(put("retry", file("a", "bad"), file("c", "good")), "a");
        assertRefused(put("retry/a", "bad"), "a");
        assertRefused(put("retry/a", "bad", "--override", "-m", "incident"), "a");
        assertApplied(put("retry", file("b", "good"), file("c", "good"), "--strict"));
        assertApplied(put("retry/b", "good", "--strict"));
    }

    /** The scripted report lists an instance that has 1 ms left to reconnect. */
    @Test
    void an_offline_instance_is_awaited_once_for_all_keys() throws Exception {
        List<String> queries = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String uri = exchange.getRequestURI().toString();
            queries.add(uri);
            byte[] response =
                    """
                    {"zxid": ZXID, "timeMs": 29999, "applied": 1, "offline": 1,
                     "clients": [{"state": "applied"}, {"state": "offline", "sinceMs": 0}]}""".replace("ZXID", uri.contains("older") ? "1" : "2").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
            exchange.close();
        });
        server.start();
        try {
            String api = "--api=http://127.0.0.1:" + server.getAddress().getPort();
            assertApplied(CliRun.of("put", api, "shop", file("older", "1"), file("newer", "1"), "--wait=300s"));
        } finally {
            server.stop(0);
        }
        assertThat(queries).filteredOn(uri -> uri.contains("delivery?zxid=1")).hasSize(1);
    }

    @Test
    void a_full_report_neither_hides_a_rejection_nor_fails_a_later_change() throws Exception {
        subscribe("full");
        assertRefused(put("full/early", "bad"), "early");
        ConfigRelease creation = client.release();
        ConfigRelease deletion = client.release();
        for (int i = 0; i < 150; i++) {
            creation.put("full/legacy" + i, "good");
            deletion.remove("full/legacy" + i);
        }
        Waiting.get(creation.publish());
        Waiting.get(deletion.publish());

        assertRefused(put("full/pool", "bad"), "pool");
        assertApplied(put("full/pool", "good", "--strict"));
        assertThat(put("full/early", "bad").out()).contains("1 unconfirmed");
    }

    @Test
    void the_reads_that_find_a_key_unchanged_are_linearizable() throws Exception {
        Waiting.get(client.publish("reads/key", "1"));
        List<String> queries = new ArrayList<>();
        ApiClient api = new ApiClient(List.of(URI.create(cluster.api(2)))).withExchange((http, request, wait) -> {
            queries.add(request.build().uri().getQuery());
            return http.send(request.build(), BodyHandlers.ofString());
        });

        api.get("/namespaces/reads/keys/key");
        api.get("/namespaces/reads/values?prefix=");

        assertThat(queries).containsOnly("consistency=linearizable", "prefix=&consistency=linearizable");
    }
}
