package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ConfirmationOption;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.security.authz.Role;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "access",
        description = "Check permissions and control anonymous access.",
        subcommands = {
            AccessCommand.Explain.class,
            AccessCommand.Status.class,
            AccessCommand.Close.class,
            AccessCommand.Open.class
        },
        footer = {
            "  latchkey access explain ann write orders/pool.max",
            "  latchkey access explain ben lock orders/17",
            "  latchkey access status                 show the anonymous permissions of the client port",
            "  latchkey access close                  require authentication on the client port",
            "  latchkey access open                   restore the previous anonymous permissions"
        })
public final class AccessCommand extends CommandGroup {
    @Command(
            name = "explain",
            description =
                    "Check a permission and show the rule that decides it.%nOnly administrators can check other users.",
            footer = {
                "  latchkey access explain ann write orders/pool.max",
                "  latchkey access explain ben lock orders/17",
                "  latchkey access explain k3v9x2ab read path:/app   an access token, by ID",
                "  latchkey access explain ann administer server",
                "",
                "Exit codes: 0 allowed, 8 denied, 1 failure, 2 usage error, 3 user or token not found, 5 no server"
                        + " reachable."
            })
    static final class Explain extends AdminCommand {
        @Parameters(index = "0", paramLabel = "PRINCIPAL", description = "User name or access token ID.")
        private String principal = "";

        @Parameters(
                index = "1",
                paramLabel = "ACTION",
                description = "Action: read, write, lock, administer or backup.")
        private String verb = "";

        @Parameters(
                index = "2",
                paramLabel = "RESOURCE",
                description =
                        "Resource: a key (orders/pool.max), a lock (lock:orders/17), an election (election:scheduler), a"
                                + " znode (path:/app), or 'server'.")
        private String target = "";

        @Override
        protected CommandResult execute() throws InterruptedException {
            JsonNode decision = queryNode("/access/explain?who=" + KeyName.encode(principal) + "&verb="
                    + KeyName.encode(verb) + "&target=" + KeyName.encode(target));
            boolean allowed = decision.path("allowed").asBoolean();
            CommandResult answer = new CommandResult(
                            decision,
                            (allowed ? "yes: " : "no: ")
                                    + decision.path("because").asText())
                    .with(allowed ? ExitCode.OK : ExitCode.NOT_ALLOWED);
            AnonymousAccessPolicy port = allowed || asJson() ? null : AnonymousAccessPolicy.of(queryNode(ROLES));
            return port == null || !port.isOpen()
                    ? answer
                    : answer.withNote("this applies to HTTP; on the client port, unauthenticated clients can also "
                            + AnonymousAccessPolicy.describe(port.rules()) + "; see 'latchkey access status'");
        }
    }

    @Command(
            name = "status",
            description = "Show anonymous permissions and connected anonymous clients.",
            footer = {
                "  latchkey access status",
                "  latchkey access status --api https://a:8080,https://b:8080,https://c:8080    query all servers",
                "  latchkey access status -o json",
                "",
                "Exit codes: 0 the port requires authentication, 8 anonymous access is allowed, 1 failure, 2 usage error,"
                        + " 5 no server reachable."
            })
    static final class Status extends ClientPortCommand {
        @Override
        protected CommandResult execute() throws InterruptedException {
            boolean users = hasUsers();
            AnonymousAccessPolicy port = port();
            AnonymousClients clients = clients();
            ObjectNode json = clients.addTo(port.json().put("users", users));
            List<String> lines = new ArrayList<>(clients.lines());
            if (clients.areRejectedByAllServers()) {
                lines.add(0, "the client port requires authentication, because all servers set client.signInRequired");
                if (!users) {
                    lines.add(1, "the HTTP API does not, because no users exist");
                } else if (port.isOpen()) {
                    lines.add(
                            1,
                            "through the role " + Role.ANONYMOUS + ", every authenticated client can "
                                    + AnonymousAccessPolicy.describe(port.rules())
                                    + "; to remove these permissions, run: latchkey access close --api " + node());
                }
                return withIncompleteNote(clients, new CommandResult(json.put("open", false), lines));
            } else if (!users) {
                return new CommandResult(json, NO_USERS).with(ExitCode.NOT_ALLOWED);
            }
            if (!port.isOpen()) {
                lines.add(0, "the client port requires authentication");
                return withIncompleteNote(clients, new CommandResult(json, lines));
            }
            lines.add(
                    0,
                    "the client port is open" + clients.acceptingServers() + ": unauthenticated clients can "
                            + AnonymousAccessPolicy.describe(port.rules()));
            CommandResult open =
                    withIncompleteNote(clients, new CommandResult(json, lines)).with(ExitCode.NOT_ALLOWED);
            return asJson()
                    ? open
                    : open.withNote("to require authentication, run: latchkey access close --api " + node());
        }
    }

    @Command(
            name = "close",
            description = {
                "Require authentication on the client port.",
                "Lists the connected unauthenticated clients and prompts for confirmation, because their requests"
                        + " are denied from then on. 'latchkey access open' restores the previous permissions."
            },
            footer = {
                "  latchkey access close --dry-run        only list the unauthenticated clients",
                "  latchkey access close --api https://a:8080,https://b:8080,https://c:8080    query all servers",
                "  latchkey access close --yes            for scripts"
            })
    static final class Close extends ClientPortCommand {
        @Mixin
        private final ConfirmationOption confirmation = new ConfirmationOption();

        @Override
        protected CommandResult execute() throws InterruptedException {
            if (!hasUsers()) {
                throw new CliException(NO_USERS);
            }
            AnonymousAccessPolicy port = port();
            AnonymousClients clients = clients();
            if (!asJson()) { // Print this before the confirmation prompt.
                clients.lines().forEach(out()::println);
                out().flush();
                clients.missing().ifPresent(this::printNote);
            }
            boolean change = port.isOpen() && !confirmation.dryRun();
            if (change) {
                confirmation.require(
                        this,
                        "require authentication on the client port? Requests from " + clients.count()
                                + " connected clients will be denied; they keep their locks until their sessions end.");
                closePort(port);
            }
            AnonymousAccessPolicy now = change ? new AnonymousAccessPolicy(List.of(), port.rules()) : port;
            return new CommandResult(clients.addTo(now.json().put("changed", change)), outcome(port, change));
        }

        private static String outcome(AnonymousAccessPolicy port, boolean changed) {
            if (changed) {
                return "the client port now requires authentication; undo with: latchkey access open";
            }
            return port.isOpen()
                    ? "nothing was changed: unauthenticated clients can " + AnonymousAccessPolicy.describe(port.rules())
                    : "the client port already requires authentication";
        }

        /** Saves the rules first, so that the port is unchanged if only that step completes. */
        private void closePort(AnonymousAccessPolicy port) throws InterruptedException {
            try {
                put(AnonymousAccessPolicy.BACKUP_ROLE, port.rules());
            } catch (CliException e) {
                throw stepFailure("the client port is still open, because its current rules could not be saved", e);
            }
            try {
                put(Role.ANONYMOUS, List.of());
            } catch (CliException e) {
                throw stepFailure("the client port may still be open", e);
            }
        }
    }

    @Command(
            name = "open",
            description = "Restore anonymous access after 'latchkey access close'.",
            footer = {
                "  latchkey access open --dry-run         only show the permissions to restore",
                "  latchkey access open",
                "  latchkey access open --yes             for scripts"
            })
    static final class Open extends ClientPortCommand {
        @Mixin
        private final ConfirmationOption confirmation = new ConfirmationOption();

        @Override
        protected CommandResult execute() throws InterruptedException {
            AnonymousAccessPolicy port = port();
            if (port.isOpen()) {
                return toResult(
                        port,
                        false,
                        "the client port is already open: unauthenticated clients can "
                                + AnonymousAccessPolicy.describe(port.rules()));
            }
            List<String> rules = port.savedRules();
            if (rules == null) {
                throw new CliException(
                        ExitCode.NOT_FOUND,
                        "no saved permissions found, because the port was not closed with 'latchkey access close'; grant"
                                + " specific permissions with: latchkey roles set " + Role.ANONYMOUS
                                + " \"read config:\", or all with: latchkey roles remove " + Role.ANONYMOUS);
            }
            String allowed = "unauthenticated clients can " + AnonymousAccessPolicy.describe(rules);
            if (confirmation.dryRun()) {
                return toResult(port, false, "nothing was changed; after 'latchkey access open', " + allowed);
            }
            confirmation.require(this, "open the client port? Afterwards, " + allowed + ".");
            open(rules);
            return toResult(new AnonymousAccessPolicy(rules, null), true, "the client port is open: " + allowed);
        }

        private static CommandResult toResult(AnonymousAccessPolicy port, boolean changed, String text) {
            return new CommandResult(port.json().put("changed", changed), text);
        }

        /** Opens the port first. If only that step completes, the port is restored and the saved rules are harmless. */
        private void open(List<String> rules) throws InterruptedException {
            try {
                if (AnonymousAccessPolicy.areDefaultRules(rules)) {
                    remove(Role.ANONYMOUS); // Restore the built-in default.
                } else {
                    put(Role.ANONYMOUS, rules);
                }
            } catch (CliException e) {
                throw stepFailure("the client port may still require authentication", e);
            }
            try {
                remove(AnonymousAccessPolicy.BACKUP_ROLE);
            } catch (CliException e) {
                printNote("NOTE: cannot remove the unused role " + AnonymousAccessPolicy.BACKUP_ROLE + ": "
                        + e.getMessage());
            }
        }
    }

    /** The base of the commands that show, close and open the client port for unauthenticated clients. */
    private abstract static class ClientPortCommand extends AdminCommand {
        static final String NO_USERS =
                "authentication is disabled on all ports because no users exist; create the first with: latchkey"
                        + " users add NAME --role admin";

        private static final String SIGN_IN_REQUIRED = "signInRequired";

        final boolean hasUsers() throws InterruptedException {
            return queryNode("/access/me").path(SIGN_IN_REQUIRED).asBoolean();
        }

        final AnonymousAccessPolicy port() throws InterruptedException {
            return AnonymousAccessPolicy.of(queryNode(ROLES));
        }

        /** Queries each listed server. One that does not respond is reported and counted as not queried. */
        final AnonymousClients clients() throws InterruptedException {
            AnonymousClients clients = new AnonymousClients();
            CliException error = null;
            boolean any = false;
            for (URI node : api().nodes()) {
                try {
                    JsonNode cluster = queryNode(node, "/cluster");
                    clients.add(cluster, queryNode(node, "/sessions"));
                    any = true;
                } catch (CliException e) {
                    error = e;
                    printNote(String.valueOf(e.getMessage()));
                }
            }
            if (!any && error != null) {
                throw new CliException(error.exitCode(), "cannot list the connected clients of any server");
            }
            return clients;
        }

        /** Adds a note if the list is incomplete. */
        final CommandResult withIncompleteNote(AnonymousClients clients, CommandResult answer) {
            return asJson() ? answer : answer.withNote(clients.missing());
        }

        /** Sets a role's rules. */
        final void put(String role, List<String> rules) throws InterruptedException {
            send("PUT", ROLES + "/" + role, Map.of("rules", rules));
        }

        final void remove(String role) throws InterruptedException {
            send("DELETE", ROLES + "/" + role, null);
        }

        /** Describes a rejected step, including the progress so far and what remains. */
        static CliException stepFailure(String state, CliException reason) {
            return new CliException(
                    reason.exitCode(),
                    state + ": " + reason.getMessage()
                            + (reason.exitCode() == ExitCode.FAILED
                                    ? ". This requires an administrator who has every permission that " + Role.ANONYMOUS
                                            + " has on an open port, such as a user with the role " + Role.ADMIN
                                    : ""));
        }
    }

    /**
     * The unauthenticated clients of the client port. Each server knows only its own connections, so all must be
     * queried.
     */
    private static final class AnonymousClients {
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

        int count() {
            return clients.size();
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
                missing.add(
                        "only the first " + sessions.size() + " sessions are listed; " + unreported + " more exist");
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
}
