package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.security.authz.Role;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "access",
        description = "Check permissions and show anonymous access.",
        subcommands = {AccessCommand.Explain.class, AccessCommand.Status.class},
        footer = {
            "  latchkey access explain ann write orders/pool.max",
            "  latchkey access explain ben lock orders/17",
            "  latchkey access status                 show the anonymous permissions of the client port"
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
            return new CommandResult(
                            decision,
                            (allowed ? "yes: " : "no: ")
                                    + decision.path("because").asText())
                    .with(allowed ? ExitCode.OK : ExitCode.NOT_ALLOWED);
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
    static final class Status extends AdminCommand {
        @Override
        protected CommandResult execute() throws InterruptedException {
            boolean users = queryNode("/access/me").path("signInRequired").asBoolean();
            List<String> rules = AnonymousClients.rules(queryNode(ROLES));
            AnonymousClients clients = clients();
            boolean open = !clients.areRejectedByAllServers() && (!users || !rules.isEmpty());
            ObjectNode json = ApiClient.object().put("open", open).put("users", users);
            json.set("rules", Json.tree(rules));
            List<String> lines = new ArrayList<>(clients.lines());
            if (!users) {
                lines.addFirst("no users exist; create the first with: latchkey users add NAME --role admin");
            }
            lines.addFirst(
                    open
                            ? "the client port is open" + clients.acceptingServers() + ": unauthenticated clients can "
                                    + (users ? String.join(", ", rules) : "read and change all data")
                            : "the client port requires authentication"
                                    + (clients.areRejectedByAllServers()
                                            ? ", because all servers set client.signInRequired"
                                            : ""));
            CommandResult result =
                    new CommandResult(clients.addTo(json), lines).with(open ? ExitCode.NOT_ALLOWED : ExitCode.OK);
            if (asJson()) {
                return result;
            }
            result = result.withNote(clients.missing());
            return open && users
                    ? result.withNote("to require authentication, run: latchkey roles remove " + Role.ANONYMOUS)
                    : result;
        }

        /** Queries each listed server. One that does not respond is reported and counted as not queried. */
        private AnonymousClients clients() throws InterruptedException {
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
    }
}
