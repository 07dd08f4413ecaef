package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.Table;
import io.latchkey.server.security.authz.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The unauthenticated clients of the client port. Each server knows only its own connections, so all must be
 * queried.
 */
final class AnonymousClients {
    private static final int HOLDS_SHOWN = 3;

    /** The clients in the command's output format. */
    private final ArrayNode clients = Json.array();

    private final SortedSet<Integer> members = new TreeSet<>();
    private final SortedSet<Integer> queried = new TreeSet<>();
    /** The servers that are known to set {@code client.signInRequired}. */
    private final Set<Integer> rejecting = new HashSet<>();

    private final Set<String> sessions = new HashSet<>();
    private final Set<String> connected = new HashSet<>();
    private long unreported;

    /** Returns the rules of these clients, given the API's list of roles. */
    static List<String> rules(JsonNode roles) {
        return roles.path("roles")
                .valueStream()
                .filter(role -> role.path("name").asText().equals(Role.ANONYMOUS))
                .flatMap(role -> role.path("rules").valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    /** Adds one server's response. A server with two addresses is counted once. */
    void add(JsonNode cluster, JsonNode answer) {
        for (JsonNode server : cluster.path("servers")) {
            if (!server.path("kind").asText().equals("NONE")) {
                members.add(server.path("serverId").asInt());
            }
            if (server.path("signInRequired").asBoolean()) {
                rejecting.add(server.path("serverId").asInt());
            }
        }
        if (!queried.add(cluster.path("serverId").asInt())) {
            return;
        }
        unreported = Math.max(
                unreported,
                answer.path("total").asLong() - answer.path("sessions").size());
        for (JsonNode session : answer.path("sessions")) {
            sessions.add(session.path("id").asText());
            if (!session.path("address").asText("").isEmpty()) {
                connected.add(session.path("id").asText());
                if (session.path("user").asText("").isEmpty()) {
                    add(cluster.path("serverId").asInt(), session);
                }
            }
        }
    }

    private void add(int server, JsonNode session) {
        ObjectNode client = clients.addObject().put("serverId", server);
        client.set("session", session.path("id"));
        for (String field : List.of("address", "ephemeralCount", "ephemerals")) {
            client.set(field, session.path(field));
        }
    }

    boolean areRejectedByAllServers() {
        return !rejecting.isEmpty() && rejecting.containsAll(members);
    }

    /** Lists the servers that may accept unauthenticated clients, unless all do. */
    String acceptingServers() {
        SortedSet<Integer> others = new TreeSet<>(members);
        return others.removeAll(rejecting)
                ? " on server " + Table.joined(ids(others)) + " (client.signInRequired is not set, or not reported)"
                : "";
    }

    private SortedSet<Integer> notQueried() {
        SortedSet<Integer> others = new TreeSet<>(members);
        others.removeAll(queried);
        return others;
    }

    List<String> lines() {
        if (clients.isEmpty()) {
            return List.of("no unauthenticated clients are connected");
        }
        List<String> lines = new ArrayList<>(Table.of("SERVER=serverId, ADDRESS, SESSION, HOLDS")
                .with(
                        "ADDRESS",
                        client -> client.path("address")
                                .asText()
                                .replaceFirst("^/", "")) // Strip ZooKeeper's leading slash.
                .with("HOLDS", AnonymousClients::holds)
                .rows(clients)
                .lines());
        lines.add(0, "unauthenticated clients:");
        return lines;
    }

    /** Describes what the list is missing. */
    Optional<String> missing() {
        List<String> missing = new ArrayList<>();
        if (!notQueried().isEmpty()) {
            missing.add("server " + Table.joined(ids(notQueried())) + " was not queried and may hold some of the "
                    + (sessions.size() - connected.size())
                    + " remaining sessions; list all servers with --api URL,URL,URL");
        }
        if (unreported > 0) {
            missing.add("only the first " + sessions.size() + " sessions are listed; " + unreported + " more exist");
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", missing));
    }

    private static String holds(JsonNode client) {
        List<String> paths = client.path("ephemerals")
                .valueStream()
                .limit(HOLDS_SHOWN)
                .map(JsonNode::asText)
                .toList();
        int more = client.path("ephemeralCount").asInt() - paths.size();
        return String.join(", ", paths) + (more > 0 ? " and " + more + " more" : "");
    }

    private static JsonNode ids(SortedSet<Integer> servers) {
        return Json.tree(servers);
    }

    ObjectNode addTo(ObjectNode json) {
        json.set("clients", clients);
        return json.set("serversNotAsked", ids(notQueried()));
    }
}
