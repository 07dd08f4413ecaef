package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ConfirmationOption;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.access.AccessExplanation;
import io.latchkey.server.api.access.CallerIdentity;
import io.latchkey.server.api.access.RoleList;
import io.latchkey.server.api.cluster.ClusterInfo;
import io.latchkey.server.api.cluster.SessionList;
import io.latchkey.server.security.authz.Role;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "access",
        description = "Check permissions, and show or end anonymous access.",
        subcommands = {AccessCommand.Explain.class, AccessCommand.Status.class, AccessCommand.Close.class},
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
            AccessExplanation decision = get(
                    "/access/explain?who=" + KeyName.encode(principal) + "&verb=" + KeyName.encode(verb) + "&target="
                            + KeyName.encode(target),
                    AccessExplanation.class);
            return new CommandResult(decision, (decision.allowed() ? "yes: " : "no: ") + decision.because())
                    .with(decision.allowed() ? ExitCode.OK : ExitCode.NOT_ALLOWED);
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
            List<String> rules = AnonymousClients.rules(get(ROLES, RoleList.class));
            AnonymousClients clients = clients();
            boolean open = !clients.areRejectedByAllServers() && (!users || !rules.isEmpty());

            List<String> lines = new ArrayList<>(clients.lines());
            if (!users) {
                lines.addFirst(NO_USERS);
            }
            lines.addFirst(
                    open
                            ? "the client port is open" + clients.acceptingServers() + ": unauthenticated clients can "
                                    + (users ? String.join(", ", rules) : "read and change all data")
                            : "the client port requires authentication"
                                    + (clients.areRejectedByAllServers()
                                            ? ", because all servers set client.signInRequired"
                                            : ""));
            CommandResult result = new CommandResult(clients.report(open, users, rules, null), lines)
                    .with(open ? ExitCode.NOT_ALLOWED : ExitCode.OK);
            if (asJson()) {
                return result;
            }
            result = result.withNote(clients.missing());
            return open && users ? result.withNote("to require authentication, run: latchkey access close") : result;
        }
    }

    @Command(
            name = "close",
            description = {
                "Remove the rules of the role anonymous.",
                "Lists the connected unauthenticated clients and prompts for confirmation, because their requests"
                        + " are denied from then on."
            },
            footer = {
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
            List<String> rules = AnonymousClients.rules(get(ROLES, RoleList.class));
            AnonymousClients clients = clients();
            boolean open = !rules.isEmpty();
            if (open && !asJson()) { // Before the prompt.
                clients.lines().forEach(out()::println);
                out().flush();
                clients.missing().ifPresent(this::printNote);
            }

            if (confirmation.dryRun()) {
                return new CommandResult(clients.report(open, true, rules, false), "dry run; nothing was changed");
            } else if (open) {
                confirmation.require(
                        this, "deny all unauthenticated clients? They keep their locks until their sessions end.");
            }
            delete(ROLES + "/" + Role.ANONYMOUS);
            return new CommandResult(
                    clients.report(false, true, List.of(), open),
                    "the client port requires authentication"
                            + (open ? "; the role anonymous had the rules: " + String.join(", ", rules) : ""));
        }
    }

    private abstract static class ClientPortCommand extends AdminCommand {
        static final String NO_USERS = "no users exist; create the first with: latchkey users add NAME --role admin";

        final boolean hasUsers() throws InterruptedException {
            return get("/access/me", CallerIdentity.class).signInRequired();
        }

        /** Queries each listed server. One that does not respond is reported and counted as not queried. */
        final AnonymousClients clients() throws InterruptedException {
            AnonymousClients clients = new AnonymousClients();
            CliException error = null;
            boolean any = false;
            for (URI node : api().nodes()) {
                try {
                    clients.add(get(node, "/cluster", ClusterInfo.class), get(node, "/sessions", SessionList.class));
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
