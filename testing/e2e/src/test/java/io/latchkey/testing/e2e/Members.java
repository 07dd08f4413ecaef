package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;

/** The members of a cluster, and how people change them. */
record Members(Cluster cluster) {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** Runs a command that asks one of the servers, and returns what it says. */
    String latchkey(int askedNode, String... words) {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--api", cluster.api(askedNode)));
        CommandResult ended = CommandResult.here(arguments);
        assertThat(ended.exitCode())
                .as(String.join(" ", words) + "\n" + ended.said())
                .isZero();
        return ended.said();
    }

    /** Whether the leader says so. */
    private boolean isUp(int node) throws Exception {
        URI members = URI.create(cluster.api(cluster.leader()) + "/api/v1/cluster/members");
        String answer = HTTP.send(HttpRequest.newBuilder(members).build(), BodyHandlers.ofString())
                .body();
        return new JsonObject(answer)
                .getJsonArray("members").stream()
                        .map(JsonObject.class::cast)
                        .anyMatch(member ->
                                member.getInteger("serverId") == node && "up".equals(member.getString("state")));
    }

    /** Starts one more server, which is no member yet, and waits until the leader has brought it up to date. */
    int join() {
        int node = cluster.join();
        Waiting.until("server " + node + " is up to date", () -> isUp(node));
        return node;
    }

    /** Starts one more server and makes it a member. */
    int add(String... options) {
        int node = join();
        List<String> words = new ArrayList<>(List.of("members", "add", node + "=127.0.0.1:" + cluster.peerPort(node)));
        words.addAll(List.of(options));
        latchkey(cluster.leader(), words.toArray(String[]::new));
        return node;
    }
}
