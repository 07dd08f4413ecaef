package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.access.RoleInfo;
import io.latchkey.server.api.access.RoleList;
import io.latchkey.server.api.access.RoleRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "roles",
        description = {
            "Manage roles and their permissions.",
            "A rule is an action (read, write, lock, administer, backup) and a resource: orders/ for keys with that"
                    + " prefix (or locks, with the action lock), lock:orders/ for locks, path:/app for znodes, or server"
                    + " for the cluster.",
            "\"lock election:orders/\" allows joining elections with that prefix, but not removing other"
                    + " candidates."
        },
        subcommands = {RolesCommand.ListRoles.class, RolesCommand.SetRole.class, RolesCommand.RemoveRole.class},
        footer = {
            "  latchkey roles list",
            "  latchkey roles set orders-team \"read orders/\" \"write orders/\" \"lock orders/\"",
            "  latchkey roles remove orders-team"
        })
public final class RolesCommand extends CommandGroup {
    @Command(
            name = "list",
            description =
                    "List roles and their rules.%nUsers who are not administrators see only the roles visible to them.",
            footer = {"  latchkey roles list", "  latchkey roles list -o json"})
    static final class ListRoles extends AdminCommand {
        @Override
        protected CommandResult execute() throws InterruptedException {
            RoleList answer = get(ROLES, RoleList.class);
            Table table = new Table("ROLE", "KIND", "RULES");
            answer.roles()
                    .forEach(role -> table.row(
                            role.name(), role.builtIn() ? "built in" : "own", String.join(", ", role.rules())));
            return new CommandResult(answer, table);
        }
    }

    @Command(
            name = "set",
            description =
                    "Create a role or replace its rules.%nThe change applies immediately to all users and tokens with"
                            + " the role.",
            footer = {
                "  latchkey roles set orders-team \"read orders/\" \"write orders/\"",
                "  latchkey roles set locker \"lock orders/\" \"read orders/\"",
                "  latchkey roles set candidate \"lock election:scheduler\"",
                "  latchkey roles set app \"write path:/app\"",
                "  latchkey roles set anonymous \"read orders/\"    for clients without credentials on the client port"
            })
    static final class SetRole extends AdminCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "Role name.")
        private String name = "";

        @Parameters(
                index = "1..*",
                arity = "0..*",
                paramLabel = "RULE",
                description = "An action and a resource, in quotes, for example \"read orders/\".")
        private List<String> rules = List.of();

        @Option(names = "--no-rules", description = "Remove all rules, so that the role grants no permissions.")
        private boolean none;

        @Override
        protected CommandResult execute() throws InterruptedException {
            if (none == !rules.isEmpty()) {
                throw usageError("specify either at least one RULE in quotes, such as \"read orders/\", or --no-rules");
            }
            RoleInfo role =
                    send("PUT", ROLES + "/" + KeyName.encode(name), new RoleRequest(rules, null), RoleInfo.class);
            return new CommandResult(role, name + " allows: " + (none ? "nothing" : String.join(", ", role.rules())));
        }
    }

    @Command(
            name = "remove",
            description = "Delete a role that is not assigned to any user or token.",
            footer = "  latchkey roles remove orders-team")
    static final class RemoveRole extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "Role name.")
        private String name = "";

        @Override
        protected CommandResult execute() throws InterruptedException {
            delete(ROLES + "/" + KeyName.encode(name));
            return new CommandResult(null, "removed " + name);
        }
    }
}
