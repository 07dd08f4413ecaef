package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "create",
        description = "Create an access token and print it to standard output.%nThe token is shown only once; servers"
                + " store only its hash.",
        footer = {
            "  (umask 077; latchkey tokens create billing --role reader:billing --expires 90d > billing.token)",
            "  latchkey tokens create orders --role reader:orders,scope:prod",
            "  latchkey tokens create ci --role editor:billing --expires 12h",
            "  latchkey tokens create old-device --role viewer:devices --expires never",
            "  latchkey tokens create shop --role reader:shop --apollo"
        })
final class CreateTokenCommand extends AdminCommand {
    @Parameters(paramLabel = "NAME", description = "Name that identifies the token in listings.")
    private String name = "";

    @Option(
            names = "--role",
            required = true,
            split = ",",
            hideParamSyntax = true,
            paramLabel = "ROLE[,ROLE...]",
            description =
                    "Role to grant, such as reader:orders (read that namespace), scope:prod (locks and elections of that"
                            + " scope) or service:orders (read that namespace, acquire any lock); see 'latchkey roles list'."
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
        static final Duration NEVER = ChronoUnit.FOREVER.getDuration();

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
        ScopeRoleWarning.of(roles).ifPresent(this::printNote);
        if (!asJson()) {
            printNote("created token " + token.path("id").asText() + " for " + name + ", expires: "
                    + ListTokensCommand.expiry(token) + "; it will not be shown again");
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
