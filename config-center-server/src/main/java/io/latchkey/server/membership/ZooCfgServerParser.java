package io.latchkey.server.membership;

import io.latchkey.zab.core.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Parses the {@code server.N}, {@code weight.N} and {@code group.N} lines of a ZooKeeper configuration. Weights apply
 * as within a single ZooKeeper group. Several groups would define a different kind of quorum and are rejected.
 */
public final class ZooCfgServerParser {
    private static final String SERVER = "server.";
    private static final String WEIGHT = "weight.";
    private static final String GROUP = "group.";

    private final SortedMap<Integer, MemberSpec> servers = new TreeMap<>();
    private final SortedMap<Integer, Integer> weights = new TreeMap<>();
    private final List<SortedSet<Integer>> groups = new ArrayList<>();

    /** Returns whether the key describes servers. */
    public static boolean isServerKey(String key) {
        return key.startsWith(SERVER) || key.startsWith(WEIGHT) || key.startsWith(GROUP);
    }

    /**
     * Parses one line.
     *
     * @throws IllegalArgumentException with a message that describes the syntax
     */
    public void read(String key, String value) {
        if (key.startsWith(SERVER)) {
            servers.put(id(key.substring(SERVER.length())), MemberSpec.ofZooKeeper(value));
        } else if (key.startsWith(WEIGHT)) {
            weights.put(id(key.substring(WEIGHT.length())), number(value, "an integer weight"));
        } else {
            SortedSet<Integer> group = new TreeSet<>();
            for (String id : value.split("\\s*:\\s*", -1)) {
                group.add(number(id, "colon-separated server IDs"));
            }
            groups.add(group);
        }
    }

    /** ZooKeeper accepts any long. Here, an ID is one byte of each session ID, and 0 means no server. */
    private static int id(String text) {
        int id = text.strip().matches("\\d{1,9}") ? Integer.parseInt(text.strip()) : 0;
        if (id < 1 || id > Member.ID_MAX) {
            throw new IllegalArgumentException("the server ID must be from 1 to " + Member.ID_MAX + ", but is " + text
                    + "; renumber this server in every server's configuration and in its myid file, which affects"
                    + " neither data nor clients");
        }
        return id;
    }

    private static int number(String text, String expected) {
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("expected " + expected + ", but found \"" + text + "\"", e);
        }
    }

    /**
     * Returns all servers with their weights.
     *
     * @throws IllegalArgumentException if there are several groups, or a weight for an unknown server
     */
    public SortedMap<Integer, MemberSpec> servers() {
        if (groups.size() > 1) {
            throw new IllegalArgumentException(
                    "multiple server groups are not supported; use one group that contains all voters, with weights");
        }
        SortedSet<Integer> voters = new TreeSet<>();
        servers.forEach((id, server) -> {
            if (!server.observer()) {
                voters.add(id);
            }
        });
        if (!groups.isEmpty() && !groups.get(0).containsAll(voters)) {
            throw new IllegalArgumentException("group " + groups.get(0) + " must contain all voters: " + voters);
        }
        SortedMap<Integer, MemberSpec> weighed = new TreeMap<>(servers);
        for (Map.Entry<Integer, Integer> weight : weights.entrySet()) {
            MemberSpec server = weighed.get(weight.getKey());
            if (server == null) {
                throw new IllegalArgumentException("weight." + weight.getKey() + " refers to an unknown server");
            }
            if (!server.observer()) {
                weighed.put(weight.getKey(), server.withWeight(weight.getValue()));
            }
        }
        return weighed;
    }

    /** Merges the lines of another file, which take precedence for the same server. */
    public void add(ZooCfgServerParser other) {
        servers.putAll(other.servers);
        weights.putAll(other.weights);
        groups.addAll(other.groups);
    }
}
