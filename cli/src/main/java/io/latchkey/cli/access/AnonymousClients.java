package io.latchkey.cli.access;

import io.latchkey.cli.support.Table;
import io.latchkey.server.api.access.RoleList;
import io.latchkey.server.api.cluster.ClusterInfo;
import io.latchkey.server.api.cluster.ServerInfo;
import io.latchkey.server.api.cluster.SessionInfo;
import io.latchkey.server.api.cluster.SessionList;
import io.latchkey.server.security.authz.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The unauthenticated clients of the client port. Each server knows only its own connections, so all must be
 * queried.
 */
final class AnonymousClients {
    private static final int HOLDS_SHOWN = 3;

    /** The JSON output of the commands. */
    record Report(
            boolean open,
            boolean users,
            List<String> rules,
            @Nullable Boolean changed,
            List<Client> clients,
            List<Integer> serversNotAsked) {}

    record Client(int serverId, String session, String address, int ephemeralCount, List<String> ephemerals) {}

    private final List<Client> clients = new ArrayList<>();

    private final SortedSet<Integer> members = new TreeSet<>();
    private final SortedSet<Integer> queried = new TreeSet<>();
    /** The servers that are known to set {@code client.signInRequired}. */
    private final Set<Integer> rejecting = new HashSet<>();

    private final Set<String> sessions = new HashSet<>();
    private final Set<String> connected = new HashSet<>();
    private long unreported;

    /** Returns the rules of these clients, given the API's list of roles. */
    static List<String> rules(RoleList roles) {
        return roles.roles().stream()
                .filter(role -> role.name().equals(Role.ANONYMOUS))
                .flatMap(role -> role.rules().stream())
                .toList();
    }

    /** Adds one server's response. A server with two addresses is counted once. */
    void add(ClusterInfo cluster, SessionList answer) {
        for (ServerInfo server : cluster.servers()) {
            if (server.isMember()) {
                members.add(server.serverId());
            }
            if (server.signInRequired()) {
                rejecting.add(server.serverId());
            }
        }
        if (!queried.add(cluster.serverId())) {
            return;
        }
        unreported = Math.max(unreported, answer.total() - answer.sessions().size());
        for (SessionInfo session : answer.sessions()) {
            sessions.add(session.id());
            if (session.address() != null) {
                connected.add(session.id());
                if (session.user() == null) {
                    clients.add(new Client(
                            cluster.serverId(),
                            session.id(),
                            session.address(),
                            session.ephemeralCount(),
                            session.ephemerals()));
                }
            }
        }
    }

    boolean areRejectedByAllServers() {
        return !rejecting.isEmpty() && rejecting.containsAll(members);
    }

    /** Lists the servers that may accept unauthenticated clients, unless all do. */
    String acceptingServers() {
        SortedSet<Integer> others = new TreeSet<>(members);
        return others.removeAll(rejecting)
                ? " on server " + joined(others) + " (client.signInRequired is not set, or not reported)"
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
        Table table = new Table("SERVER", "ADDRESS", "SESSION", "HOLDS");
        for (Client client : clients) {
            String address = client.address().replaceFirst("^/", ""); // Strip ZooKeeper's leading slash.
            table.row(String.valueOf(client.serverId()), address, client.session(), holds(client));
        }
        List<String> lines = new ArrayList<>(table.lines());
        lines.add(0, "unauthenticated clients:");
        return lines;
    }

    /** Describes what the list is missing. */
    Optional<String> missing() {
        List<String> missing = new ArrayList<>();
        if (!notQueried().isEmpty()) {
            missing.add("server " + joined(notQueried()) + " was not queried and may hold some of the "
                    + (sessions.size() - connected.size())
                    + " remaining sessions; list all servers with --api URL,URL,URL");
        }
        if (unreported > 0) {
            missing.add("only the first " + sessions.size() + " sessions are listed; " + unreported + " more exist");
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", missing));
    }

    private static String holds(Client client) {
        List<String> paths = client.ephemerals().stream().limit(HOLDS_SHOWN).toList();
        int more = client.ephemeralCount() - paths.size();
        return String.join(", ", paths) + (more > 0 ? " and " + more + " more" : "");
    }

    private static String joined(SortedSet<Integer> servers) {
        return servers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    Report report(boolean open, boolean users, List<String> rules, @Nullable Boolean changed) {
        return new Report(open, users, rules, changed, clients, List.copyOf(notQueried()));
    }
}
