package io.latchkey.cli.cluster;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.cluster.MemberList;
import io.latchkey.server.api.cluster.MemberRequest;
import io.latchkey.server.api.cluster.MembersChangeRequest;
import io.latchkey.server.api.cluster.MembersReplaceRequest;
import io.latchkey.server.api.cluster.ServerInfo;
import io.latchkey.server.membership.MemberSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "members",
        description = "List, add or remove cluster members.%nMembership changes do not interrupt service.",
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {
            MembersCommand.AddMembers.class,
            MembersCommand.RemoveMembers.class,
            MembersCommand.SetMembers.class
        },
        footer = {
            "  latchkey members",
            "  latchkey members add 4=d.example:2888  start server 4 first",
            "  latchkey members add 5=e.example:2888 --observer",
            "  latchkey members remove 2",
            "  latchkey members set 1=a.example:2888 3=c.example:2888 4=d.example:2888",
            "",
            "Until the first membership change, the members are those in peers.servers."
        })
public final class MembersCommand extends ApiCommand {
    private static final String PATH = "/cluster/members";
    private static final Pattern SERVER = Pattern.compile("(\\d{1,3})=(.+)");

    @Override
    protected CommandResult execute() throws InterruptedException {
        return toResult(client().get(PATH, MemberList.class));
    }

    private static CommandResult toResult(MemberList answer) {
        Table table = new Table("SERVER", "KIND", "WEIGHT", "ROLE", "STATE", "ACKNOWLEDGED", "ADDRESS", "CLIENTS");
        for (ServerInfo server : answer.members()) {
            ServerInfo.Addresses addresses =
                    Objects.requireNonNullElse(server.addresses(), new ServerInfo.Addresses("", null));
            table.row(
                    String.valueOf(server.serverId()),
                    server.isMember() ? server.kind().name().toLowerCase(Locale.ROOT) : "not a member",
                    Objects.toString(server.weight(), ""),
                    StatusCommand.role(server),
                    server.state().toString(),
                    Table.zxid(server.ackedZxid()),
                    addresses.address(),
                    Objects.toString(addresses.clients(), ""));
        }
        List<String> lines = new ArrayList<>(table.lines());
        if (answer.changing()) {
            lines.add("a membership change is in progress");
        }
        return new CommandResult(answer, lines);
    }

    @Command(
            name = "add",
            description = {
                "Add members, or change their address, kind or weight.%nStart a new server first, listing it and the existing members in peers.servers. It becomes a voter once it has caught up."
            },
            footer = {
                "  latchkey members add 4=d.example:2888",
                "  latchkey members add 4=d.example:2888 5=e.example:2888  add two atomically",
                "  latchkey members add 6=f.example:2888 --observer        add a non-voting member",
                "  latchkey members add 1=a.example:2888 --weight 2"
            })
    static final class AddMembers extends AdminCommand {
        @Parameters(paramLabel = "ID=HOST:PORT", arity = "1..*", description = "Server ID and peer address.")
        private List<String> servers = List.of();

        @Option(names = "--observer", description = "Add the servers as non-voting observers.")
        private boolean observer;

        @Option(names = "--weight", paramLabel = "N", description = "Voting weight of each server. Default: 1.")
        private int weight = -1;

        @Option(
                names = "--clients",
                paramLabel = "[HOST:]PORT",
                description = "Client address to advertise. Valid only for a single server.")
        private String clients = "";

        @Override
        protected CommandResult execute() throws InterruptedException {
            if (!clients.isEmpty() && servers.size() > 1) {
                throw usageError("--clients applies to a single server; add the servers one at a time");
            }
            String more = (observer ? " observer" : "")
                    + (weight >= 0 ? " weight=" + weight : "")
                    + (clients.isEmpty() ? "" : " clients=" + clients);
            List<MemberRequest.WithId> added =
                    servers.stream().map(server -> member(server + more)).toList();
            return toResult(send("POST", PATH, new MembersChangeRequest(added, List.of()), MemberList.class));
        }
    }

    @Command(
            name = "remove",
            description = {
                "Remove members from the cluster.%nThe servers can be shut down when the command returns. If one of"
                        + " them is the leader, it transfers leadership first."
            },
            footer = {
                "  latchkey members remove 2",
                "  latchkey members remove 4 5 --api localhost:8081      send the request to a remaining member"
            })
    static final class RemoveMembers extends AdminCommand {
        @Parameters(paramLabel = "ID", arity = "1..*", description = "Server ID.")
        private List<Integer> ids = List.of();

        @Override
        protected CommandResult execute() throws InterruptedException {
            MemberList seen = get(PATH, MemberList.class);
            requireMembers(seen);
            // Make the change conditional on the membership being unchanged.
            String version = "\"" + seen.version() + "\"";
            return toResult(send(
                    "POST",
                    PATH,
                    Map.of("If-Match", version),
                    new MembersChangeRequest(List.of(), ids),
                    MemberList.class));
        }

        /** Rejects IDs that are not members, so that a typo cannot suggest that a server is safe to shut down. */
        private void requireMembers(MemberList seen) {
            List<Integer> members = seen.members().stream()
                    .filter(ServerInfo::isMember)
                    .map(ServerInfo::serverId)
                    .toList();
            for (int id : ids) {
                if (!members.contains(id)) {
                    throw new CliException(
                            "server " + id + " is not a member; nothing was changed. Members: " + members);
                }
            }
        }
    }

    @Command(
            name = "set",
            description = {"Replace the member list atomically.%nNew voters must be running and up to date."},
            footer = {
                "  latchkey members set 1=a.example:2888 2=b.example:2888 4=d.example:2888",
                "  latchkey members set 1=a.example:2888 \"4=d.example:2888 observer\""
            })
    static final class SetMembers extends AdminCommand {
        @Parameters(
                paramLabel = "ID=HOST:PORT",
                arity = "1..*",
                description =
                        "All members, in the format of peers.servers. Each can be followed by observer, weight=N or"
                                + " clients=[HOST:]PORT, separated by spaces.")
        private List<String> servers = List.of();

        @Override
        protected CommandResult execute() throws InterruptedException {
            if (servers.stream().anyMatch(server -> server.matches(".*,\\s*\\d+=.*"))) {
                throw usageError("separate the servers with spaces, not commas");
            }
            List<MemberRequest.WithId> members =
                    servers.stream().map(MembersCommand::member).toList();
            return toResult(send("PUT", PATH, new MembersReplaceRequest(members), MemberList.class));
        }
    }

    /** @param text {@code ID=HOST:PORT}, with any of the suffixes that {@code peers.servers} allows */
    private static MemberRequest.WithId member(String text) {
        Matcher server = SERVER.matcher(text.strip());
        if (!server.matches()) {
            throw wrong(text, "a server must have the form ID=HOST:PORT, such as 4=d.example:2888");
        }
        try {
            MemberSpec entry = MemberSpec.parse(server.group(2));
            return new MemberRequest.WithId(
                    Integer.parseInt(server.group(1)),
                    new MemberRequest(
                            entry.peers() + ":" + entry.address().electionPort(),
                            entry.observer() ? MemberRequest.Kind.OBSERVER : MemberRequest.Kind.VOTER,
                            entry.weight(),
                            entry.address().clients()));
        } catch (IllegalArgumentException e) {
            throw wrong(text, String.valueOf(e.getMessage()));
        }
    }

    private static CliException wrong(String text, String reason) {
        return new CliException(ExitCode.USAGE, "'" + text + "': " + reason);
    }
}
