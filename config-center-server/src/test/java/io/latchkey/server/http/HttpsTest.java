package io.latchkey.server.http;

import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.session.SslContextFactory;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.security.tls.TestRevocations;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP API and the metrics over TLS. */
@Tag("e2e")
class HttpsTest {
    private static final String PASSWORD = "correct horse";
    private static final String ADMIN =
            "Basic " + Base64.getEncoder().encodeToString(("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));

    /** Short enough to raise the certificate expiry alert. */
    private static final int DAYS = 29;

    @TempDir
    private Path dir;

    /** Browsers need HTTP/2 for more than six streams, and use it only over TLS. */
    @Test
    @Tag("access-38")
    void https_supports_http2_expiry_alerts_client_certificates_and_secure_cookies() throws Exception {
        TestCertificate certificate = TestCertificate.create(dir, "server", "ip:127.0.0.1,dns:localhost", DAYS);
        TestCertificate robots = TestCertificate.create(dir, "robot", "dns:robot"); // a self-signed client
        Map<Setting<?>, String> settings = new HashMap<>(certificate.forHttp());
        settings.put(Settings.HTTP_TLS_AUTHORITY.file(), robots.certificate().toString());
        settings.put(Settings.HTTP_STRICT_SECONDS, "0");
        try (HttpTestServer secure = new HttpTestServer(settings)) {
            HttpClient client = CheckedHttpClient.create(options ->
                    options.sslContext(SslContextFactory.trusting(certificate.certificate(), robots.inPem())));
            HttpRequest open = HttpRequest.newBuilder(
                            URI.create("https://127.0.0.1:" + secure.port() + "/api/v1/namespaces/orders/events"))
                    .build();
            HttpResponse<InputStream> stream = client.send(open, BodyHandlers.ofInputStream());
            assertThat(stream.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(stream.statusCode()).isEqualTo(200);
            assertThat(stream.headers().firstValue("Strict-Transport-Security")).hasValue("max-age=0");
            stream.body().close();
            Instant expires = ServerTls.load(new ServerTls.Config(certificate.inPem(), null, ClientAuth.NONE))
                    .expires();
            assertThat(expires)
                    .isBetween(
                            Instant.now().plus(DAYS - 1, ChronoUnit.DAYS),
                            Instant.now().plus(DAYS, ChronoUnit.DAYS));
            assertThat(getBody(client, secure, "/readyz?verbose"))
                    .contains("the certificate in " + certificate.certificate() + " expires at " + expires
                            + "; replace the file");
            assertThat(getBody(client, secure, "/metrics"))
                    .containsPattern(
                            "latchkey_http_certificate_expiry_seconds " + (double) expires.getEpochSecond() + "\n")
                    .contains("latchkey_certificate_expiry_seconds{port=\"http\"} " + (double) expires.getEpochSecond()
                            + "\n");
            String users = "https://127.0.0.1:" + secure.port() + "/api/v1/access/";
            JsonObject robot = new JsonObject().put("roles", new JsonArray(List.of("admin")));
            String administrator = robot.copy().put("password", PASSWORD).encode();
            for (String user : List.of("ann", "robot")) {
                HttpRequest create = HttpRequest.newBuilder(URI.create(users + "users/" + user))
                        .header("Content-Type", "application/json")
                        .header("Authorization", ADMIN)
                        .PUT(BodyPublishers.ofString(user.equals("ann") ? administrator : robot.encode()))
                        .build();
                assertThat(client.send(create, BodyHandlers.ofString()).statusCode())
                        .isEqualTo(200);
            }
            HttpRequest me = HttpRequest.newBuilder(URI.create(users + "me")).build();
            assertThat(client.send(me, BodyHandlers.ofString()).body()).contains("\"robot\"");
            HttpRequest approve = HttpRequest.newBuilder(URI.create(users.replace("access/", "namespaces/a/approvals")))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString("{}"))
                    .build();
            // Otherwise a user who has the certificate could approve their own draft.
            assertProblem(client.send(approve, BodyHandlers.ofString()), 409, "conflict", "'robot'", "service account");
            String ann = new JsonObject()
                    .put("user", "ann")
                    .put("password", PASSWORD)
                    .encode();
            HttpRequest signIn = HttpRequest.newBuilder(URI.create(users + "sign-in"))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(ann))
                    .build();
            assertThat(client.send(signIn, BodyHandlers.ofString()).headers().firstValue("Set-Cookie"))
                    .hasValueSatisfying(cookie -> assertThat(cookie).contains("; Secure;"));
            HttpClient anonymous = CheckedHttpClient.create(
                    options -> options.sslContext(SslContextFactory.trusting(certificate.certificate())));
            assertThat(anonymous.send(me, BodyHandlers.ofString()).body()).contains("\"NOBODY\"");
        }
    }

    @Test
    void event_stream_ends_when_its_certificate_is_revoked() throws Exception {
        TestCertificate certificate = TestCertificate.create(dir, "server", "ip:127.0.0.1");
        TestCertificate robot = TestCertificate.create(dir, "robot", "dns:robot");
        Instant tomorrow = Instant.now().plus(1, ChronoUnit.DAYS);
        Path crl = Files.write(dir.resolve("robot.crl"), TestRevocations.of(robot, tomorrow));
        Map<Setting<?>, String> settings = new HashMap<>(certificate.forHttp());
        settings.put(Settings.HTTP_TLS_AUTHORITY.file(), robot.certificate().toString());
        settings.put(Settings.HTTP_TLS_REVOKED, crl.toString());
        try (HttpTestServer secure = new HttpTestServer(settings)) {
            HttpClient client = CheckedHttpClient.create(options ->
                    options.sslContext(SslContextFactory.trusting(certificate.certificate(), robot.inPem())));
            URI api = URI.create("https://127.0.0.1:" + secure.port() + "/api/v1/");
            JsonObject user = new JsonObject().put("roles", List.of("admin")).put("password", PASSWORD);
            HttpRequest create = HttpRequest.newBuilder(api.resolve("access/users/robot"))
                    .header("Content-Type", "application/json")
                    .PUT(BodyPublishers.ofString(user.encode()))
                    .build();
            assertThat(client.send(create, BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);
            HttpRequest open = HttpRequest.newBuilder(api.resolve("namespaces/orders/events"))
                    .build();
            HttpResponse<Stream<String>> stream = client.send(open, BodyHandlers.ofLines());
            assertThat(stream.statusCode()).isEqualTo(200);

            Files.write(crl, TestRevocations.of(robot, tomorrow, robot));

            assertThat(CompletableFuture.supplyAsync(() -> stream.body().toList()))
                    .succeedsWithin(Duration.ofSeconds(30))
                    .asString()
                    .contains("the client certificate was revoked");
        }
    }

    private static String getBody(HttpClient client, HttpTestServer secure, String path) throws Exception {
        URI at = URI.create("https://127.0.0.1:" + secure.port() + path);
        return client.send(HttpRequest.newBuilder(at).build(), BodyHandlers.ofString())
                .body();
    }
}
