package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;

/** Changes the members of a cluster with the CLI. */
record Members(Cluster cluster) {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** Runs a command against one server, and returns its output. */
    String latchkey(int server, String... words) {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--api", cluster.api(server)));
        CommandResult result = CommandResult.inProcess(arguments);
        assertThat(result.exitCode())
                .as(String.join(" ", words) + "\n" + result.output())
                .isZero();
        return result.output();
    }

    /** Returns whether the leader reports the server as up. */
    private boolean isUp(int server) throws Exception {
        URI members = URI.create(cluster.api(cluster.leader()) + "/api/v1/cluster/members");
        String response = HTTP.send(HttpRequest.newBuilder(members).build(), BodyHandlers.ofString())
                .body();
        return new JsonObject(response)
                .getJsonArray("members").stream()
                        .map(JsonObject.class::cast)
                        .anyMatch(member ->
                                member.getInteger("serverId") == server && "up".equals(member.getString("state")));
    }

    /** Starts another server that is not yet a member, and waits until it has caught up with the leader. */
    int join() {
        int server = cluster.join();
        Waiting.until("server " + server + " is up to date", () -> isUp(server));
        return server;
    }

    /** Starts another server and adds it as a member. */
    int add(String... options) {
        int server = join();
        List<String> words =
                new ArrayList<>(List.of("members", "add", server + "=127.0.0.1:" + cluster.peerPort(server)));
        words.addAll(List.of(options));
        latchkey(cluster.leader(), words.toArray(String[]::new));
        return server;
    }
}
