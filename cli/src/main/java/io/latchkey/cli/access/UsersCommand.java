package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ConfirmationOption;
import io.latchkey.cli.support.CredentialOptions;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.SecretFile;
import io.latchkey.cli.support.Table;
import io.latchkey.cli.support.Terminal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "users",
        description = {
            "Manage users and service accounts.",
            "Creating the first user enables authentication on all ports, and that user must be an administrator. Create it"
                    + " on a server's machine, as root or as the server's user, so that the command can read the"
                    + " admin key."
        },
        subcommands = {
            UsersCommand.ListUsers.class,
            UsersCommand.AddUser.class,
            UsersCommand.SetUser.class,
            UsersCommand.SignOutUser.class,
            UsersCommand.RemoveUser.class
        },
        footer = {
            "  latchkey users add ann --role admin    create the first user",
            "  latchkey users list",
            "  latchkey users set ann --new-password  reset a password",
            "  latchkey users sign-out ben            end all browser and CLI logins",
            "  latchkey users remove ben"
        })
public final class UsersCommand extends CommandGroup {
    private static final String WITH_TOKENS = "Also revoke the access tokens that the user created for applications.";
    private static final String KEEP_TOKENS = "Keep the access tokens that the user created for applications.";
    private static final int TOKENS_SHOWN = 10;

    private static final String NO_USERS =
            "authentication is disabled because no users exist; create the first with: latchkey users add NAME"
                    + " --role admin";

    /** Returns the user with this name, or a missing node. */
    private static JsonNode findUser(String name, JsonNode answer) {
        return answer.path("users")
                .valueStream()
                .filter(user -> user.path("name").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** The base of the user commands, which distinguish a user's new password from the caller's own. */
    private abstract static class UserCommand extends AdminCommand {
        void post(String path, Object body) throws InterruptedException {
            send("POST", path, body);
        }

        /** Returns whether to revoke the user's tokens, or nothing if the server must ask. */
        Optional<Boolean> revokesTokens(boolean revoke, boolean keep) {
            if (revoke && keep) {
                throw usageError("--with-tokens and --keep-tokens cannot be combined");
            }
            return revoke || keep ? Optional.of(revoke) : Optional.empty();
        }

        UserCommand() {
            super(new ApiOptions(new CredentialOptions.UserCommandOptions()));
        }
    }

    @Command(
            name = "add",
            description = "Create a user.%nPrompts for the password twice.",
            footer = {
                "  latchkey users add ann --role admin                 the first user; run on a server's machine",
                "  latchkey users add ben --role editor:orders --role scope:prod",
                "  latchkey users add ci --role viewer --password-file secret",
                "  latchkey users add billing --role reader:billing,scope:prod --no-password    uses a certificate"
            })
    static final class AddUser extends UserCommand {
        @Parameters(paramLabel = "NAME", description = "User name.")
        private String name = "";

        @Option(
                names = "--role",
                required = true,
                split = ",",
                hideParamSyntax = true,
                paramLabel = "ROLE[,ROLE...]",
                description =
                        "Role to assign. For a person: viewer, editor, publisher, admin, or a namespace role such as"
                                + " editor:orders. For an application: reader:orders (read that namespace) and"
                                + " scope:prod (locks and elections of that scope). 'latchkey roles list' shows all"
                                + " roles. Repeatable.")
        private List<String> roles = List.of();

        @Option(
                names = "--no-password",
                description =
                        "Create a user without a password, who authenticates only with a client certificate or an access"
                                + " token.")
        private boolean withoutPassword;

        @Mixin
        private final NewPassword password = new NewPassword();

        @Mixin
        private final ConfirmationOption confirmation = new ConfirmationOption();

        @Override
        protected CommandResult execute() throws InterruptedException {
            if (withoutPassword && password.given()) {
                throw usageError("--no-password and --password-file cannot be combined");
            }
            JsonNode before = queryNode(USERS);
            if (withoutPassword && before.path("users").isEmpty()) {
                throw usageError("the first user must have a password, in order to create other users");
            }
            if (!findUser(name, before).isMissingNode()) {
                throw new CliException(
                        ExitCode.CONFLICT,
                        "user " + name + " already exists; to change it, run: latchkey users set " + name);
            }
            boolean first = before.path("users").isEmpty();
            long denied = first && AnonymousClients.rules(queryNode(ROLES)).isEmpty()
                    ? queryNode("/sessions").path("total").asLong()
                    : 0;
            String denial = "the first user enables authentication on all ports, which denies the requests of "
                    + denied + " existing " + (denied == 1 ? "session" : "sessions")
                    + " ('latchkey access status'). To keep serving unauthenticated clients on the client port, first"
                    + " run: latchkey roles set anonymous RULE...";
            if (confirmation.dryRun()) {
                printNote("dry run; this would create user " + name + (denied > 0 ? "; " + denial : ""));
                return CommandResult.NONE;
            } else if (denied > 0) {
                printNote(denial);
                confirmation.require(this, "create user " + name + " and deny unauthenticated clients?");
            }
            Map<String, Object> body = new TreeMap<>(Map.of("roles", roles));
            ScopeRoleWarning.of(roles).ifPresent(this::printNote);
            if (!withoutPassword) {
                body.put("password", password.of(name));
            }
            JsonNode created = send("PUT", USERS + "/" + KeyName.encode(name), body);
            CommandResult answer = new CommandResult(
                    created, "created user " + name + " with roles: " + Table.joined(created.path("roles")));
            return first
                    ? answer.withNote(
                            "authentication is now enabled on all ports; sign in with: latchkey login --api " + node())
                    : answer;
        }
    }

    @Command(
            name = "list",
            description = "List users and their roles.",
            footer = {
                "  latchkey users list",
                "  latchkey users list -o json | jq -r '.users[] | select(.disabled) | .name'"
            })
    static final class ListUsers extends UserCommand {
        @Override
        protected CommandResult execute() throws InterruptedException {
            JsonNode answer = queryNode(USERS);
            Table table = Table.of("USER=name, ROLES, STATE").with("STATE", user -> state(user) + samePerson(user));
            return answer.path("users").isEmpty()
                    ? new CommandResult(answer, NO_USERS)
                    : new CommandResult(answer, table.rows(answer.path("users")));
        }

        static String samePerson(JsonNode user) {
            JsonNode others = user.path("samePerson");
            return others.isEmpty() ? "" : ", same person as " + Table.joined(others);
        }

        private static String state(JsonNode user) {
            if (user.path("disabled").asBoolean()) {
                return "disabled";
            }
            String provider = user.path("provider").asText("");
            if (!provider.isEmpty() && !user.path("provider").isNull()) {
                return "signs in with " + provider;
            }
            return user.path("hasPassword").asBoolean() ? "active" : "no password";
        }
    }

    @Command(
            name = "remove",
            description =
                    "Delete a user and end their logins.%nIf the user created access tokens for applications, you must"
                            + " add --with-tokens or --keep-tokens.",
            footer = {
                "  latchkey users remove ben",
                "  latchkey users remove ben --with-tokens   also revoke the tokens that ben created",
                "  latchkey users remove ben --keep-tokens   the applications keep working"
            })
    static final class RemoveUser extends UserCommand {
        @Parameters(paramLabel = "NAME", description = "User name.")
        private String name = "";

        @Option(names = "--with-tokens", description = WITH_TOKENS)
        private boolean withTokens;

        @Option(names = "--keep-tokens", description = KEEP_TOKENS)
        private boolean keepTokens;

        @Mixin
        private final UserRolloutsOption rollouts = new UserRolloutsOption();

        @Override
        protected CommandResult execute() throws InterruptedException {
            String query = revokesTokens(withTokens, keepTokens)
                    .map(revoke -> "?withTokens=" + revoke)
                    .orElse("");
            JsonNode before = findUser(name, queryNode(USERS));
            send("DELETE", USERS + "/" + KeyName.encode(name) + query, null);
            CommandResult done =
                    new CommandResult(null, "removed " + name).withNote(rollouts.apply(before, this::post));
            return withTokens ? done : done.withNote(remainingTokensNote(before));
        }
    }

    @Command(
            name = "set",
            description = "Change a user's roles, password, linked identity or status.",
            footer = {
                "  latchkey users set ben --role viewer      replace the roles",
                "  latchkey users set ben --disable          undo with --enable",
                "  latchkey users set ann --new-password     prompt for a new password",
                "  latchkey users set ann-adm --same-as ann  neither can approve the other's drafts",
                "  latchkey users set ann --new-password --admin-key-file /var/lib/latchkey/data/admin.key",
                "                                            recover when no administrator can sign in"
            })
    static final class SetUser extends UserCommand {
        @Parameters(paramLabel = "NAME", description = "User name.")
        private String name = "";

        @Option(
                names = "--role",
                split = ",",
                hideParamSyntax = true,
                paramLabel = "ROLE[,ROLE...]",
                description = "Replace the user's roles. Repeatable.")
        private List<String> roles = List.of();

        @Option(
                names = "--disable",
                description =
                        "Disable the user and end their logins. Access tokens that the user created for applications stay"
                                + " valid and are listed.")
        private boolean disable;

        @Option(names = "--enable", description = "Enable a disabled user.")
        private boolean enable;

        @Option(
                names = "--same-as",
                paramLabel = "USER",
                description =
                        "Link to another account of the same person, to prevent self-approval of drafts. Pass NAME itself to"
                                + " unlink, or '' to match accounts by name again.")
        private @Nullable String sameAs;

        @Option(names = "--new-password", description = "Prompt for a new password. Implied by --password-file.")
        private boolean newPassword;

        @Option(names = "--with-tokens", description = WITH_TOKENS)
        private boolean withTokens;

        @Mixin
        private final NewPassword password = new NewPassword();

        @Mixin
        private final UserRolloutsOption rollouts = new UserRolloutsOption();

        @Override
        protected CommandResult execute() throws InterruptedException {
            boolean withPassword = newPassword || password.given();
            if (disable && enable) {
                throw usageError("--disable and --enable cannot be combined");
            }
            if (!disable
                    && !enable
                    && !withPassword
                    && !withTokens
                    && !rollouts.isGiven()
                    && roles.isEmpty()
                    && sameAs == null) {
                throw usageError(
                        "nothing to change; specify --role, --disable, --enable, --new-password, --same-as, --with-tokens or --abort-rollouts");
            }
            JsonNode before = findUser(name, queryNode(USERS));
            if (before.isMissingNode()) {
                throw new CliException(
                        ExitCode.NOT_FOUND,
                        "user " + name
                                + " not found; see 'latchkey users list', or create it with 'latchkey users add'");
            }
            Map<String, Object> body = new HashMap<>();
            body.put("disabled", disable || (!enable && before.path("disabled").asBoolean()));
            body.put("version", before.path("version"));
            if (!roles.isEmpty()) {
                body.put("roles", roles);
                ScopeRoleWarning.of(roles).ifPresent(this::printNote);
            }
            if (sameAs != null) {
                body.put("samePersonAs", sameAs.isEmpty() ? null : sameAs);
            }
            if (withPassword) {
                body.put("password", password.of(name));
            }
            JsonNode now = send("PUT", USERS + "/" + KeyName.encode(name) + withTokens(withTokens), body);
            String state = now.path("disabled").asBoolean() ? ", disabled" : "";
            CommandResult done = new CommandResult(
                    now,
                    "updated user " + name + " with roles: " + Table.joined(now.path("roles")) + state
                            + ListUsers.samePerson(now));
            if (disable || withTokens || rollouts.isGiven()) {
                done = done.withNote(rollouts.apply(now, this::post));
            }
            return disable || withPassword || !roles.isEmpty() ? done.withNote(remainingTokensNote(now)) : done;
        }
    }

    @Command(
            name = "sign-out",
            description = {
                "Sign a user out everywhere.%nImmediately ends browser logins, CLI logins, personal tokens, and"
                        + " client sessions with their locks, for all linked accounts of the person.",
                "The user can sign in again unless you add --disable. If the user created access tokens for"
                        + " applications, --disable requires --with-tokens or --keep-tokens."
            },
            footer = {
                "  latchkey users sign-out ann                            after losing a laptop",
                "  latchkey users sign-out ann --disable --with-tokens --abort-rollouts   offboarding",
                "  latchkey users sign-out ann --yes                      do not prompt about linked accounts"
            })
    static final class SignOutUser extends UserCommand {
        @Parameters(paramLabel = "NAME", description = "User name, or any linked account of the person.")
        private String name = "";

        @Option(names = "--disable", description = "Also disable all accounts of the person.")
        private boolean disable;

        @Option(names = "--with-tokens", description = WITH_TOKENS)
        private boolean withTokens;

        @Option(names = "--keep-tokens", description = KEEP_TOKENS)
        private boolean keepTokens;

        @Mixin
        private final ConfirmationOption confirmation = new ConfirmationOption();

        @Mixin
        private final UserRolloutsOption rollouts = new UserRolloutsOption();

        @Override
        protected CommandResult execute() throws InterruptedException {
            Map<String, Object> body = new TreeMap<>(Map.of("disable", disable));
            revokesTokens(withTokens, keepTokens).ifPresent(revoke -> body.put("withTokens", revoke));
            JsonNode before = queryNode(USERS);
            String others = Table.joined(findUser(name, before).path("samePerson"));
            if (confirmation.dryRun()) {
                printNote("dry run; this would sign out " + (disable ? "and disable " : "") + name
                        + (others.isEmpty() ? "" : ", " + others));
                if (disable || withTokens || rollouts.isGiven()) {
                    rollouts.preview(findUser(name, before)).ifPresent(this::printNote);
                }
                return CommandResult.NONE;
            } else if (!others.isEmpty()) { // They may have been matched by a name that two people share.
                confirmation.require(
                        this,
                        "sign out " + name + " and the linked accounts " + others
                                + "? If they belong to different people, cancel and remove the link by linking the user to itself: latchkey users set NAME --same-as NAME.");
            }
            JsonNode answer = send("POST", USERS + "/" + KeyName.encode(name) + "/sign-out", body);
            String names = String.join(" and ", Table.texts(answer.path("users"), "name"));
            CommandResult done = new CommandResult(answer, "signed out " + names + (disable ? ", now disabled" : ""));
            for (JsonNode user : answer.path("users")) {
                done = done.withNote(remainingTokensNote(user));
                if (disable || withTokens || rollouts.isGiven()) {
                    done = done.withNote(rollouts.apply(user, this::post));
                }
            }
            return done;
        }
    }

    /** The source of a user's new password. */
    private static final class NewPassword {
        /** The longer name avoids confusion with the option for the caller's own password. */
        @Option(
                names = {"--password-file", "--new-password-file"},
                paramLabel = "FILE",
                description = "File containing the new password. Default: prompt twice.")
        private @Nullable Path file;

        boolean given() {
            return file != null;
        }

        String of(String user) {
            return file != null
                    ? SecretFile.read(file, "the new password")
                    : Terminal.newPassword(user, "pass the new password with --password-file FILE");
        }
    }

    private static String withTokens(boolean revoke) {
        return revoke ? "?withTokens=true" : "";
    }

    /**
     * Describes the user's application tokens that remain valid, and how to revoke them.
     *
     * @param user the user as returned by the API
     */
    private static Optional<String> remainingTokensNote(JsonNode user) {
        JsonNode tokens = user.path("tokens");
        String shown = tokens.valueStream()
                .limit(TOKENS_SHOWN)
                .map(token ->
                        token.path("id").asText() + " (" + token.path("name").asText() + ")")
                .collect(Collectors.joining(", "));
        int more = tokens.size() - TOKENS_SHOWN;
        return shown.isEmpty()
                ? Optional.empty()
                : Optional.of("application tokens created by "
                        + user.path("name").asText() + " are still valid: " + shown
                        + (more > 0 ? " and " + more + " more" : "") + "; revoke them with: latchkey tokens revoke ID");
    }
}
