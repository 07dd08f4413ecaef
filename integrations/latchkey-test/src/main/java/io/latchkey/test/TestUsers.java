package io.latchkey.test;

import io.latchkey.server.api.MessageReader;
import io.latchkey.server.api.MessageType;
import io.latchkey.server.api.access.RoleRequest;
import io.latchkey.server.api.access.TokenInfo;
import io.latchkey.server.api.access.TokenLifetime;
import io.latchkey.server.api.access.TokenRequest;
import io.latchkey.server.api.access.UserRequest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Creates users, tokens and roles through the HTTP API, as a dedicated administrator. Not thread-safe. */
final class TestUsers {
    private static final String ADMINISTRATOR = "latchkey-test";
    private static final List<String> ALL_DATA = List.of(
            "read config:",
            "write config:",
            "administer config:",
            "lock lock:",
            "administer lock:",
            "read path:/",
            "write path:/",
            "read server");

    private final HttpClient http = HttpClient.newHttpClient();
    private final String api;
    private final String password = UUID.randomUUID().toString();
    private boolean begun;

    /** @param url the URL of one of the test servers */
    TestUsers(String url) {
        this.api = url + "/api/v1/access/";
    }

    void addUser(String name, String password, List<String> roles) {
        ensureAdministrator();
        send("PUT", "users/" + name, user(password, roles));
    }

    String addToken(String name, List<String> roles) {
        ensureAdministrator();
        TokenRequest request = new TokenRequest(name, roles, false, false, TokenLifetime.DEFAULT);
        TokenInfo token =
                MessageReader.response(new JsonObject(send("POST", "tokens", request)).getMap(), TokenInfo.class);
        return Objects.requireNonNull(token.secret()).token();
    }

    void setRole(String name, List<String> rules) {
        ensureAdministrator();
        send("PUT", "roles/" + name, new RoleRequest(rules, null));
    }

    /** Creates the administrator, who must be the first user. The clients of the test itself have no credentials. */
    private void ensureAdministrator() {
        if (!begun) {
            send("PUT", "roles/anonymous", new RoleRequest(ALL_DATA, null));
            send("PUT", "users/" + ADMINISTRATOR, user(password, List.of("admin")));
            begun = true;
        }
    }

    private static UserRequest user(String password, List<String> roles) {
        return new UserRequest(password, roles, null, null, null, null);
    }

    private String send(String method, String path, Record body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(api + path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(new JsonObject(MessageType.members(body)).encode()));
        if (begun) {
            byte[] pair = (ADMINISTRATOR + ":" + password).getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair));
        }
        HttpResponse<String> answer;
        try {
            answer = http.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new IllegalStateException("the server is not responding; check that it has not been stopped", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while updating " + path, e);
        }
        if (answer.statusCode() / 100 != 2) {
            throw new IllegalArgumentException("the server rejected " + path + ": " + answer.body());
        }
        return answer.body();
    }
}
