package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ConfirmationOption;
import io.latchkey.cli.support.CredentialOptions;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.NoContent;
import io.latchkey.cli.support.SecretFile;
import io.latchkey.cli.support.Table;
import io.latchkey.cli.support.Terminal;
import io.latchkey.server.api.access.RoleList;
import io.latchkey.server.api.access.SignOutRequest;
import io.latchkey.server.api.access.UserInfo;
import io.latchkey.server.api.access.UserList;
import io.latchkey.server.api.access.UserRequest;
import io.latchkey.server.api.cluster.SessionList;
import io.latchkey.server.api.rollout.RolloutAction;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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

    /** The base of the user commands, which distinguish a user's new password from the caller's own. */
    private abstract static class UserCommand extends AdminCommand {
        void post(String path, RolloutAction body) throws InterruptedException {
            send("POST", path, body, NoContent.class);
        }

        /** Returns whether to revoke the user's tokens, or nothing if the server must ask. */
        Optional<Boolean> revokesTokens(boolean revoke, boolean keep) {
            if (revoke && keep) {
                throw usageError("--with-tokens and --keep-tokens cannot be combined");
            }
            return revoke || keep ? Optional.of(revoke) : Optional.empty();
        }

        UserInfo requireUser(String name) throws InterruptedException {
            return get(USERS, UserList.class)
                    .find(name)
                    .orElseThrow(() -> new CliException(
                            ExitCode.NOT_FOUND, "user " + name + " not found; see 'latchkey users list'"));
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
            UserList before = get(USERS, UserList.class);
            if (withoutPassword && before.users().isEmpty()) {
                throw usageError("the first user must have a password, in order to create other users");
            }
            if (before.find(name).isPresent()) {
                throw new CliException(
                        ExitCode.CONFLICT,
                        "user " + name + " already exists; to change it, run: latchkey users set " + name);
            }
            boolean first = before.users().isEmpty();
            long denied =
                    first && AnonymousClients.rules(get(ROLES, RoleList.class)).isEmpty()
                            ? get("/sessions", SessionList.class).total()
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

            ScopeRoleWarning.of(roles).ifPresent(this::printNote);
            UserRequest request =
                    new UserRequest(withoutPassword ? null : password.of(name), roles, null, null, null, null);
            UserInfo created = send("PUT", USERS + "/" + KeyName.encode(name), request, UserInfo.class);
            CommandResult answer = new CommandResult(
                    created, "created user " + name + " with roles: " + String.join(", ", created.roles()));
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
            UserList answer = get(USERS, UserList.class);
            Table table = new Table("USER", "ROLES", "STATE");
            answer.users()
                    .forEach(user ->
                            table.row(user.name(), String.join(", ", user.roles()), state(user) + samePerson(user)));
            return answer.users().isEmpty() ? new CommandResult(answer, NO_USERS) : new CommandResult(answer, table);
        }

        static String samePerson(UserInfo user) {
            return user.samePerson().isEmpty() ? "" : ", same person as " + String.join(", ", user.samePerson());
        }

        private static String state(UserInfo user) {
            if (user.disabled()) {
                return "disabled";
            } else if (user.provider() != null) {
                return "signs in with " + user.provider();
            }
            return user.hasPassword() ? "active" : "no password";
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
            UserInfo before = requireUser(name);
            delete(USERS + "/" + KeyName.encode(name) + query);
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
            int version = requireUser(name).version();
            ScopeRoleWarning.of(roles).ifPresent(this::printNote);
            UserRequest request = new UserRequest(
                    withPassword ? password.of(name) : null,
                    roles.isEmpty() ? null : roles,
                    (disable || enable) ? disable : null,
                    null,
                    sameAs == null ? null : Optional.of(sameAs).filter(other -> !other.isEmpty()),
                    version);
            UserInfo now = send(
                    "PUT",
                    USERS + "/" + KeyName.encode(name) + (withTokens ? "?withTokens=true" : ""),
                    request,
                    UserInfo.class);
            String state = now.disabled() ? ", disabled" : "";
            CommandResult done = new CommandResult(
                    now,
                    "updated user " + name + " with roles: " + String.join(", ", now.roles()) + state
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
            SignOutRequest request = new SignOutRequest(
                    disable, revokesTokens(withTokens, keepTokens).orElse(null));
            UserInfo before = requireUser(name);
            String others = String.join(", ", before.samePerson());
            if (confirmation.dryRun()) {
                printNote("dry run; this would sign out " + (disable ? "and disable " : "") + name
                        + (others.isEmpty() ? "" : ", " + others));
                if (disable || withTokens || rollouts.isGiven()) {
                    rollouts.preview(before).ifPresent(this::printNote);
                }
                return CommandResult.NONE;
            } else if (!others.isEmpty()) { // They may have been matched by a name that two people share.
                confirmation.require(
                        this,
                        "sign out " + name + " and the linked accounts " + others
                                + "? If they belong to different people, cancel and remove the link by linking the user to itself: latchkey users set NAME --same-as NAME.");
            }
            UserList answer = send("POST", USERS + "/" + KeyName.encode(name) + "/sign-out", request, UserList.class);
            String names = answer.users().stream().map(UserInfo::name).collect(Collectors.joining(" and "));
            CommandResult done = new CommandResult(answer, "signed out " + names + (disable ? ", now disabled" : ""));
            for (UserInfo user : answer.users()) {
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

    /** Describes the user's application tokens that remain valid, and how to revoke them. */
    private static Optional<String> remainingTokensNote(UserInfo user) {
        String shown = user.tokens().stream()
                .limit(TOKENS_SHOWN)
                .map(token -> token.id() + " (" + token.name() + ")")
                .collect(Collectors.joining(", "));
        int more = user.tokens().size() - TOKENS_SHOWN;
        return shown.isEmpty()
                ? Optional.empty()
                : Optional.of("application tokens created by "
                        + user.name() + " are still valid: " + shown
                        + (more > 0 ? " and " + more + " more" : "") + "; revoke them with: latchkey tokens revoke ID");
    }
}
