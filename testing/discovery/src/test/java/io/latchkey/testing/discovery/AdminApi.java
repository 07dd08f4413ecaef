package io.latchkey.testing.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.testing.e2e.Cluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;

/** An administrator's requests to the HTTP API of a cluster. */
final class AdminApi {
    private static final String PASSWORD = "only-used-in-this-test";

    private final HttpClient http = HttpClient.newHttpClient();
    private final Cluster cluster;
    private String authorization;

    AdminApi(Cluster cluster) throws IOException {
        this.cluster = cluster;
        authorization = "Bearer "
                + Files.readString(cluster.dataDir(1).resolve("admin.key")).strip();
    }

    private JsonNode send(int server, String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(cluster.api(server) + "/api/v1" + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (server == 1) {
            request.header("Authorization", authorization);
            if (path.startsWith("/services")) { // With credentials, Dubbo protects its registrations.
                request.header("Latchkey-Override-Acl", "true");
            }
        }
        try {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isLessThan(300);
            return new ObjectMapper().readTree(response.body());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(method + " " + path, e);
        }
    }

    /** Creates an administrator and a user with the documented role, and returns that user's credentials. */
    String createUsers() {
        send(1, "PUT", "/access/users/ann", user("admin"));
        authorization = "Basic " + Base64.getEncoder().encodeToString(("ann:" + PASSWORD).getBytes(UTF_8));
        send(1, "PUT", "/access/roles/discovery", """
                {"rules": ["read path:/services", "write path:/services", "read path:/dubbo", "write path:/dubbo"]}""");
        send(1, "PUT", "/access/users/shop", user("discovery"));
        return "shop:" + PASSWORD;
    }

    private static String user(String role) {
        return "{\"password\": \"" + PASSWORD + "\", \"roles\": [\"" + role + "\"]}";
    }

    /** Returns the listed instances of a service. */
    List<JsonNode> instances(String service) {
        return send(
                        1,
                        "GET",
                        "/services?consistency=linearizable&instances=1000&name=" + service.replace("$", "%24"),
                        "")
                .path("services")
                .path(0)
                .path("instances")
                .valueStream()
                .toList();
    }

    /** Returns the session that registered the instance at this port. */
    String session(String service, int port) {
        return instances(service).stream()
                .filter(instance -> instance.path("address").asText().endsWith(":" + port))
                .findFirst()
                .orElseThrow(() -> new AssertionError(service + " has no instance at port " + port))
                .path("session")
                .asText();
    }

    void expire(String session) {
        send(1, "DELETE", "/sessions/" + session, "");
    }
}
