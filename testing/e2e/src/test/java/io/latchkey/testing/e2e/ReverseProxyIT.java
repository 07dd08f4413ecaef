package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import io.latchkey.testing.e2e.browser.Browser;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Debian's nginx and HAProxy in front of three TLS servers. Each proxy has a namespace of the same name. */
@Tag("e2e")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReverseProxyIT {
    private static final String NGINX = "nginx";
    private static final String HAPROXY = "haproxy";
    /** An nginx with its defaults: HTTP/1.0, buffering, its own Host header and a body limit of 1 MiB. */
    private static final String DEFAULTS = "defaults";

    private static final String NGINX_DEFAULTS = """
            upstream latchkey { server a.example:8080; server b.example:8080; server c.example:8080; }
            server {
              listen 443 ssl;
              ssl_certificate /etc/latchkey/proxy.pem;
              ssl_certificate_key /etc/latchkey/proxy.pem;
              location / { proxy_pass https://latchkey; }
              location /api/v1/namespaces/blocked/ { return 403; }
            }
            """;
    private static final String CERTIFICATES = """
            cd "$0"
            "$1" init localhost
            cp cluster/localhost/* .
            cat server.crt server.key > proxy.pem
            """;
    private static final String PASSWORD = "correct horse";
    private static final String ADMIN_KEY = "not-a-secret-outside-tests";

    private final Map<String, ReverseProxy> proxies = new HashMap<>();
    private Path dir;
    private Cluster cluster;
    private Browser browser;
    private String token = ADMIN_KEY;

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        this.dir = dir;
        Tools.require("curl");
        String launcher = Repository.DISTRIBUTION.resolve("bin/latchkey").toString();
        outputOf(Program.start(
                dir.resolve("init.log"), List.of("sh", "-ec", CERTIFICATES, dir.toString(), launcher), Map.of()));
        Files.writeString(dir.resolve("admin.key"), ADMIN_KEY);
        cluster = Cluster.startedWithHttp(dir, 3, """
                tlsCertificate: %1$s/server.crt
                  tlsKey: %1$s/server.key
                  adminKeyFile: %1$s/admin.key
                  proxies: [127.0.0.1]
                  nacosGrpcPort: 0
                  adapters: [apollo, nacos, spring-cloud-config]""".formatted(dir));
        for (String tool : List.of(NGINX, HAPROXY)) {
            proxies.put(tool, new ReverseProxy(tool, ReverseProxy.documented(tool), dir, cluster));
        }
        proxies.put(DEFAULTS, new ReverseProxy(NGINX, NGINX_DEFAULTS, dir, cluster));
        String user =
                JsonObject.of("password", PASSWORD, "roles", List.of("admin")).encode();
        fetch(NGINX, "/api/v1/access/users/ann", "-X", "PUT", "--json", user);
        token = post(NGINX, "access/tokens", JsonObject.of("name", "test", "roles", List.of("admin")))
                .getString("token");
        Files.writeString(dir.resolve("token"), token);
        browser = new Browser();
        awaitReady(HAPROXY);
    }

    @AfterAll
    void stop() {
        proxies.values().forEach(ReverseProxy::close);
        if (browser != null) {
            browser.close();
        }
        if (cluster != null) {
            cluster.close();
            cluster.serverIds()
                    .forEach(id ->
                            assertThat(cluster.program(id).output()).doesNotContain("ERROR", "HandshakeFailureLog"));
        }
    }

    private void awaitReady(String proxy) throws InterruptedException {
        fetch(proxy, "/readyz", "--retry", "120", "--retry-delay", "1");
    }

    private String url(String proxy) {
        return proxies.get(proxy).url();
    }

    private static String outputOf(Program program) throws InterruptedException {
        try (program) {
            assertThat(program.awaitExit()).as(program::output).isZero();
            return program.output();
        }
    }

    private Program curl(String url, String... options) {
        List<String> command = new ArrayList<>(List.of("curl", "-sSN", "--fail-with-body", "--noproxy", "*", url));
        command.addAll(List.of("--cacert", dir + "/ca.crt", "--oauth2-bearer", token));
        command.addAll(List.of(options));
        return Program.start(dir.resolve("curl-" + System.nanoTime()), command, Map.of());
    }

    private String fetch(String proxy, String path, String... options) throws InterruptedException {
        return outputOf(curl(url(proxy) + path, options));
    }

    private JsonObject post(String proxy, String path, JsonObject body) throws InterruptedException {
        return new JsonObject(fetch(proxy, "/api/v1/" + path, "--json", body.encode()));
    }

    private CommandResult tryCommand(String proxy, String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.addAll(List.of("--api", url(proxy), "--ca", dir + "/ca.crt", "--token-file", dir + "/token"));
        return CommandResult.inProcess(command);
    }

    private String command(String proxy, String... words) {
        CommandResult result = tryCommand(proxy, words);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    private void signIn(String proxy, String page) {
        browser.forgetCookies();
        browser.open(url(proxy) + "/?" + System.nanoTime() + "#/" + page);
        browser.fill(".door input[name=user]", "ann");
        browser.fill(".door input[name=password]", PASSWORD);
        browser.press(Keys.ENTER);
    }

    /** Returns a directory for {@code apply} with 1.2 MB of values. */
    private String largeRelease(String namespace) throws IOException {
        Path keys =
                Files.createDirectories(Files.createTempDirectory(dir, "apply").resolve(namespace));
        for (String key : List.of("a", "b", "c")) {
            Files.writeString(keys.resolve(key), key.repeat(400_000));
        }
        return keys.getParent().toString();
    }

    private JsonObject newLease(String proxy) throws InterruptedException {
        return JsonObject.of(
                "lease", post(proxy, "leases", JsonObject.of("ttlMs", 300_000)).getString("lease"));
    }

    private Program awaitLock(String proxy, String lock) throws InterruptedException {
        JsonObject request = newLease(proxy).put("owner", "waits for " + lock).put("waitMs", 50_000);
        return curl(url(proxy) + "/api/v1/locks/acquire/" + lock, "--json", request.encode());
    }

    private Program events(String proxy) {
        Program stream = curl(url(proxy) + "/api/v1/namespaces/" + proxy + "/events");
        stream.awaitOutput("retry:");
        return stream;
    }

    /** Starts a poll for the next change. It prints its status last. */
    private Program apolloPoll(String proxy) throws InterruptedException {
        String path = "/apollo/notifications/v2?cluster=default&appId=" + proxy;
        String known = "notifications=[{\"namespaceName\": \"application\", \"notificationId\": %d}]";
        long id = new JsonArray(fetch(proxy, path, "-G", "--data-urlencode", known.formatted(-1)))
                .getJsonObject(0)
                .getLong("notificationId");
        return curl(url(proxy) + path, "-G", "--data-urlencode", known.formatted(id), "-w", "%{http_code}");
    }

    /** Starts a poll for the creation of a key. It prints its status last. */
    private Program nacosPoll(String proxy, String key) {
        String listened = "Listening-Configs=" + key + "%02DEFAULT_GROUP%02%02" + proxy + "%01";
        String url = url(proxy) + "/nacos/v1/cs/configs/listener";
        return curl(url, "-d", listened, "-H", "Long-Pulling-Timeout: 30000", "-w", "%{http_code}");
    }

    @ParameterizedTest
    @ValueSource(strings = {NGINX, HAPROXY, DEFAULTS})
    void a_user_signs_in_and_sees_live_updates(String proxy) {
        command(proxy, "put", proxy + "/shown", "before-update");
        signIn(proxy, "config/" + proxy);
        browser.see("main", "before-update");
        command(proxy, "put", proxy + "/shown", "after-update");
        browser.see("main", "after-update");
    }

    @ParameterizedTest
    @ValueSource(strings = {NGINX, HAPROXY, DEFAULTS})
    void events_are_not_buffered(String proxy) {
        command(proxy, "put", proxy + "/streamed", "before-update");
        try (Program stream = events(proxy)) {
            command(proxy, "put", proxy + "/streamed", "after-update");
            stream.awaitOutput("after-update");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {NGINX, HAPROXY, DEFAULTS})
    void a_waiter_acquires_the_released_lock(String proxy) throws Exception {
        JsonObject holder = newLease(proxy);
        String fencingToken = post(proxy, "locks/acquire/" + proxy, holder).getString("token");
        try (Program waiter = awaitLock(proxy, proxy)) {
            Waiting.until(
                    "the waiter is queued",
                    waiter::output,
                    () -> fetch(proxy, "/api/v1/locks").contains("waits for " + proxy));
            post(proxy, "locks/release/" + proxy, holder.put("token", fencingToken));
            assertThat(Long.parseLong(new JsonObject(outputOf(waiter)).getString("token")))
                    .isGreaterThan(Long.parseLong(fencingToken));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {NGINX, HAPROXY})
    void a_large_release_is_applied_and_backed_up(String proxy) throws Exception {
        command(proxy, "apply", "-f", largeRelease("large-" + proxy));
        for (String through : List.of(proxy, DEFAULTS)) {
            Path backup = Files.createTempDirectory(dir, "backup").resolve("latchkey.backup");
            command(through, "backup", backup.toString());
            CommandResult restored =
                    CommandResult.inProcess(List.of("restore", backup.toString(), "--data-dir", backup + ".data"));
            assertThat(restored.exitCode()).as(restored.output()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {NGINX, HAPROXY})
    void the_adapters_serve_values_and_changes(String proxy) throws Exception {
        command(proxy, "put", proxy + "/existing", "1");
        assertThat(fetch(proxy, "/apollo/services/config")).contains(url(proxy) + "/apollo/");
        try (Program apollo = apolloPoll(proxy);
                Program nacos = nacosPoll(proxy, "added")) {
            command(proxy, "put", proxy + "/added", "adapted");
            assertThat(outputOf(apollo)).contains("notificationId");
            assertThat(outputOf(nacos)).contains("added");
        }
        assertThat(fetch(proxy, "/apollo/configs/" + proxy + "/default/application"))
                .contains("adapted");
        assertThat(fetch(proxy, "/nacos/v1/cs/configs?group=DEFAULT_GROUP&dataId=added&tenant=" + proxy))
                .isEqualTo("adapted");
        assertThat(fetch(proxy, "/spring/" + proxy + "/default")).contains("adapted");
    }

    @ParameterizedTest
    @ValueSource(strings = {NGINX, HAPROXY})
    void the_audit_log_has_the_address_of_the_client(String proxy) throws Exception {
        String namespace = "audited-" + proxy;
        fetch(proxy, "/api/v1/namespaces/" + namespace, "-X", "PUT", "-4", "--interface", "127.0.0.7");
        Waiting.until(
                "the write is audited",
                () -> command(proxy, "audit", namespace + "/").contains("127.0.0.7"));
    }

    @Test
    void the_tls_port_serves_health_checks_and_still_prefers_http2() throws Exception {
        String server = "https://127.0.0.1:" + cluster.httpPort(1);
        for (String check : List.of("GET /readyz", "OPTIONS /readyz", "OPTIONS /")) {
            String[] words = check.split(" ", 2);
            assertThat(outputOf(curl(server + words[1], "-X", words[0], "--http1.0", "--no-alpn", "-H", "Host:")))
                    .contains("\"ready\":true");
        }
        assertThat(outputOf(curl(server + "/readyz", "-w", "%{http_version}"))).endsWith("2");
    }

    @Test
    void a_proxy_behind_tls_termination_does_not_downgrade_a_tls_port() throws Exception {
        String host = "localhost:" + cluster.httpPort(1);
        assertThat(outputOf(curl("https://" + host + "/apollo/services/config", "-H", "X-Forwarded-Proto: http")))
                .contains("https://" + host + "/apollo/");
    }

    /** One server is down, and the others fail after they have received the write. */
    @ParameterizedTest
    @ValueSource(strings = {NGINX, HAPROXY})
    void a_write_reaches_exactly_one_server(String tool) throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer failing = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        failing.createContext("/", exchange -> {
            received.add(exchange.getRequestMethod() + exchange.getRequestBody().readAllBytes().length);
            exchange.close();
        });
        failing.start();
        String plaintext = ReverseProxy.documented(tool)
                .replace("https://latchkey", "http://latchkey")
                .replaceFirst("default-server .*", "")
                .replace("a.example:8080", "127.0.0.1:" + Ports.free())
                .replaceAll(
                        "[bc]\\.example:8080",
                        "127.0.0.1:" + failing.getAddress().getPort());
        try (ReverseProxy proxy = new ReverseProxy(tool, plaintext, dir, cluster)) {
            for (String method : List.of("PUT", "PUT", "DELETE", "DELETE", "POST", "POST")) {
                received.clear();
                try (Program write = curl(proxy.url(), "-X", method, "-d", "value")) {
                    write.awaitExit();
                    assertThat(write.output()).contains("502");
                }
                assertThat(received).containsExactly(method + "value".length());
            }
        } finally {
            failing.stop(0);
        }
    }

    @Test
    void the_cli_attributes_an_error_page_to_the_proxy() throws Exception {
        CommandResult rejected = tryCommand(DEFAULTS, "apply", "-f", largeRelease("rejected"));
        assertThat(rejected.exitCode()).isNotZero();
        assertThat(rejected.output()).contains("proxy", "413").doesNotContain("<html>");
    }

    @Test
    void the_admin_ui_attributes_an_error_page_to_the_proxy() {
        signIn(DEFAULTS, "config/blocked/key");
        browser.see("main", "A proxy returned HTTP 403");
    }

    @ParameterizedTest
    @EnumSource
    void a_library_locks_and_attributes_an_error_page_to_the_proxy(Language language) throws Exception {
        String program = language == Language.PYTHON ? """
                import latchkey, sys
                for url in sys.argv[3:]:
                    client = latchkey.Client(url, ca_file=sys.argv[1], token=sys.argv[2])
                    with client.lock("library/python"):
                        print("locked at", url)
                try:
                    client.read("blocked/key")
                except latchkey.LatchkeyError as e:
                    print(e)
                """ : """
                import { Client } from "latchkey";
                const [caFile, token, ...urls] = process.argv.slice(2);
                let client;
                for (const url of urls) {
                  client = new Client(url, { caFile, token });
                  await client.withLock("library/node", async () => console.log("locked at", url));
                }
                await client.read("blocked/key").catch((e) => console.log(e.message));
                """;
        assertThat(outputOf(language.start(
                        dir, "library", program, dir + "/ca.crt", token, url(NGINX), url(HAPROXY), url(DEFAULTS))))
                .contains("locked at " + url(DEFAULTS), "proxy", "403")
                .doesNotContain("<html>");
    }

    @Test
    @Tag("long")
    void idle_streams_and_the_longest_waits_do_not_time_out() throws Exception {
        Map<Program, String> expected = new HashMap<>();
        try {
            post(NGINX, "locks/acquire/idle", newLease(NGINX));
            for (String proxy : List.of(NGINX, HAPROXY)) {
                command(proxy, "put", proxy + "/idle", "1");
                String changes = "/api/v1/namespaces/" + proxy + "/changes";
                String zxid = new JsonObject(fetch(proxy, changes)).getString("zxid");
                expected.put(curl(url(proxy) + changes + "?waitMs=60000&after=" + zxid), "zxid");
                expected.put(awaitLock(proxy, "idle"), "urn:latchkey:problem:held");
            }
            try (Program first = events(NGINX);
                    Program second = events(HAPROXY)) {
                for (Map.Entry<Program, String> wait : expected.entrySet()) {
                    wait.getKey().awaitExit();
                    assertThat(wait.getKey().output()).contains(wait.getValue());
                }
                assertThat(List.of(first, second)).allMatch(Program::running);
            }
        } finally {
            expected.keySet().forEach(Program::close);
        }
    }

    @Test
    @Tag("long")
    void idle_adapter_polls_end_before_a_short_proxy_timeout() throws Exception {
        String proxy = "impatient";
        proxies.put(
                proxy,
                new ReverseProxy(HAPROXY, ReverseProxy.documented(HAPROXY).replace("70s", "25s"), dir, cluster));
        command(proxy, "put", proxy + "/idle", "1");
        try (Program apollo = apolloPoll(proxy);
                Program nacos = nacosPoll(proxy, "absent")) {
            assertThat(outputOf(apollo)).isEqualTo("304");
            assertThat(outputOf(nacos)).isEqualTo("200");
        }
    }

    @Test
    @Tag("long")
    void a_crashed_follower_fails_no_new_request() throws Exception {
        cluster.kill(IntStream.of(cluster.leader() % 3 + 1));
        try {
            for (int i = 0; i < 6; i++) {
                newLease(NGINX);
                newLease(HAPROXY);
                command(NGINX, "put", "nginx/after-crash", String.valueOf(i).repeat(200_000));
            }
        } finally {
            cluster.startMissing();
        }
    }
}
