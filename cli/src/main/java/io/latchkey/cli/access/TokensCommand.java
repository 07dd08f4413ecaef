package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand.CommandGroup;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "tokens",
        description = "Manage access tokens for applications.",
        subcommands = {TokensCommand.ListTokens.class, TokensCommand.CreateToken.class, TokensCommand.RevokeToken.class
        },
        footer = {
            "  latchkey tokens create billing --role service --expires 90d > billing.token",
            "  latchkey get billing/rate --token-file billing.token",
            "  latchkey tokens list",
            "  latchkey tokens list --without-end --unused 90d --maker-gone    candidates for revocation",
            "  latchkey tokens revoke k3v9x2ab"
        })
public final class TokensCommand extends CommandGroup {
    @Command(
            name = "create",
            description =
                    "Create an access token and print it to standard output.%nThe token is shown only once; servers"
                            + " store only its hash.",
            footer = {
                "  (umask 077; latchkey tokens create billing --role service --expires 90d > billing.token)",
                "  latchkey tokens create ci --role editor --expires 12h",
                "  latchkey tokens create old-device --role viewer --expires never",
                "  latchkey tokens create shop --role service --apollo"
            })
    static final class CreateToken extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "Name that identifies the token in listings.")
        private String name = "";

        @Option(
                names = "--role",
                required = true,
                split = ",",
                hideParamSyntax = true,
                paramLabel = "ROLE[,ROLE...]",
                description =
                        "Role to grant, such as service (read configuration, acquire locks); see 'latchkey roles list'."
                                + " Repeatable.")
        private List<String> roles = List.of();

        @Option(
                names = "--expires",
                paramLabel = "TIME",
                converter = LifetimeConverter.class,
                description =
                        "Lifetime, such as 90d, or 'never'. A token created with --token-file expires no later than that"
                                + " token. Default: the server's http.tokenDays, normally one year.")
        private @Nullable Duration expires;

        @Option(
                names = "--apollo",
                description =
                        "Print an access key secret for Apollo clients instead. The application whose app.id is NAME signs"
                                + " its requests with it. Grants only read access to configuration.")
        private boolean apollo;

        /** Parses a duration, or the word for no expiry. */
        static final class LifetimeConverter implements ITypeConverter<Duration> {
            private static final Duration NEVER = ChronoUnit.FOREVER.getDuration();

            @Override
            public Duration convert(String text) {
                return text.strip().equals("never") ? NEVER : new DurationConverter().convert(text);
            }
        }

        @Override
        protected CommandResult execute() throws InterruptedException {
            boolean never = LifetimeConverter.NEVER.equals(expires);
            Map<String, Object> body = body(name, roles, never ? null : expires);
            if (never) {
                body.put("neverExpires", true);
            }
            if (apollo) {
                body.put("apollo", true);
            }
            JsonNode token = send("POST", TOKENS, body);
            if (!asJson()) {
                printNote("created token " + token.path("id").asText() + " for " + name + ", expires: "
                        + ListTokens.expiry(token) + "; it will not be shown again");
                if (token.path("limited").asBoolean() && (expires == null || never)) {
                    printNote("the lifetime is limited by the token that you authenticated with");
                }
            }
            return new CommandResult(token, token.path("token").asText());
        }

        /** Builds the request body. */
        static Map<String, Object> body(String name, Object roles, @Nullable Duration expires) {
            Map<String, Object> body = new TreeMap<>(Map.of("name", name, "roles", roles));
            if (expires != null) {
                if (expires.isZero()) {
                    throw new CliException(ExitCode.USAGE, "--expires must be greater than zero");
                }
                body.put("expiresInMs", expires.toMillis());
            }
            return body;
        }
    }

    @Command(
            name = "list",
            description =
                    "List access tokens.%nAdministrators see all tokens; other users see the tokens that they created."
                            + " With filters, lists the tokens that match any of them.",
            footer = {
                "  latchkey tokens list",
                "  latchkey tokens list --without-end --unused 90d --maker-gone",
                "  latchkey tokens list -o json"
            })
    static final class ListTokens extends AdminCommand {
        @Option(names = "--without-end", description = "Show tokens that never expire.")
        private boolean withoutEnd;

        @Option(
                names = "--unused",
                paramLabel = "TIME",
                converter = DurationConverter.class,
                description = "Show tokens that have not been used for this long, such as 90d.")
        private @Nullable Duration unused;

        @Option(
                names = "--maker-gone",
                description =
                        "Show tokens whose creator was deleted or disabled, or has not signed in with the identity provider"
                                + " for 90 days.")
        private boolean makerGone;

        @Override
        protected CommandResult execute() throws InterruptedException {
            JsonNode answer = queryNode(TOKENS + query());
            Table table = Table.of("ID, NAME, ROLES, CREATED BY, CREATED=madeMs, EXPIRES, LAST USED")
                    .with("CREATED BY", ListTokens::creator)
                    .with("EXPIRES", ListTokens::expiry)
                    .with("LAST USED", ListTokens::day);
            return new CommandResult(answer, table.rows(answer.path("tokens")));
        }

        private static String creator(JsonNode token) {
            return token.path("madeBy").asText() + (token.path("makerGone").asBoolean() ? " (gone)" : "");
        }

        private String query() {
            if (unused != null && unused.toDays() < 1) {
                throw usageError("--unused must be at least 1d, because servers record only the day of the last use");
            }
            String wishes = (withoutEnd ? "&neverExpires=true" : "")
                    + (makerGone ? "&makerGone=true" : "")
                    + (unused == null ? "" : "&unusedDays=" + unused.toDays());
            return wishes.replaceFirst("&", "?");
        }

        /** Servers track days in UTC. */
        private static String day(JsonNode token) {
            long lastUsedMs = token.path("lastUsedMs").asLong();
            return lastUsedMs == 0
                    ? ""
                    : LocalDate.ofEpochDay(TimeUnit.MILLISECONDS.toDays(lastUsedMs))
                            .toString();
        }

        static String expiry(JsonNode token) {
            String time = Table.time(token.path("expiresMs"));
            return time.isEmpty() ? "never" : time;
        }
    }

    @Command(
            name = "revoke",
            description = "Revoke access tokens immediately on all servers.",
            footer = {"  latchkey tokens list", "  latchkey tokens revoke k3v9x2ab"})
    static final class RevokeToken extends AdminCommand {
        @Parameters(
                paramLabel = "ID",
                arity = "1..*",
                description = "Token ID, as shown by 'latchkey tokens list'; not the secret.")
        private List<String> ids = List.of();

        @Override
        protected CommandResult execute() throws InterruptedException {
            if (ids.stream().anyMatch(id -> id.startsWith("lk_"))) {
                throw new CliException(
                        ExitCode.USAGE,
                        "nothing was revoked: pass the token ID from 'latchkey tokens list', not the secret. Other users of"
                                + " this machine can see command arguments");
            }
            for (String id : ids) {
                send("DELETE", TOKENS + "/" + KeyName.encode(id), null);
                if (!asJson()) {
                    out().println(Table.printable("revoked " + id));
                }
            }
            return CommandResult.NONE;
        }
    }
}
