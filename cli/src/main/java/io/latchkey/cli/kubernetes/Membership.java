package io.latchkey.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The cluster as one server reports it.
 *
 * @param version 0 while the members come from {@code peers.servers}
 * @param healthy the servers that are up to date and can write, including those that are not members yet
 * @param leader the leader's ID, or 0 if there is none
 */
record Membership(int version, boolean changing, SortedSet<Integer> members, Set<Integer> healthy, int leader) {
    /** Parses the response to {@code GET /cluster/members}. */
    static Membership parse(JsonNode response) {
        SortedSet<Integer> members = new TreeSet<>();
        Set<Integer> healthy = new TreeSet<>();
        int leader = 0;
        for (JsonNode server : response.path("members")) {
            int id = server.path("serverId").asInt();
            if (!server.path("kind").asText().equals("NONE")) {
                members.add(id);
            }
            if (server.path("state").asText().equals("up")) {
                if (!server.path("diskHangs").asBoolean()) {
                    healthy.add(id);
                }
                if (server.path("role").asText().equals("LEADING")) {
                    leader = id;
                }
            }
        }
        return new Membership(
                response.path("version").asInt(), response.path("changing").asBoolean(), members, healthy, leader);
    }

    /** Returns whether the cluster stores its members, so that a change of {@code peers.servers} cannot affect them. */
    boolean isStored() {
        return version > 0;
    }
}
