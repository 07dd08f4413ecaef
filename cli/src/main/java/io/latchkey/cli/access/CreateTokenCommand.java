package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.server.api.access.TokenInfo;
import io.latchkey.server.api.access.TokenLifetime;
import io.latchkey.server.api.access.TokenRequest;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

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
    private TokenLifetime expires = TokenLifetime.DEFAULT;

    @Option(
            names = "--apollo",
            description =
                    "Print an access key secret for Apollo clients instead. The application whose app.id is NAME signs"
                            + " its requests with it. Grants only read access to configuration.")
    private boolean apollo;

    /** Parses a duration, or the word for no expiry. */
    static final class LifetimeConverter implements ITypeConverter<TokenLifetime> {
        @Override
        public TokenLifetime convert(String text) {
            if (text.strip().equals("never")) {
                return new TokenLifetime(0, true);
            }
            long ms = new DurationConverter().convert(text).toMillis();
            if (ms == 0) { // The server would apply its default.
                throw new TypeConversionException("must be greater than zero");
            }
            return new TokenLifetime(ms, false);
        }
    }

    @Override
    protected CommandResult execute() throws InterruptedException {
        TokenInfo token = send("POST", TOKENS, new TokenRequest(name, roles, false, apollo, expires), TokenInfo.class);
        TokenInfo.Secret secret = Objects.requireNonNull(token.secret());
        ScopeRoleWarning.of(roles).ifPresent(this::printNote);
        if (!asJson()) {
            printNote("created token " + token.id() + " for " + name + ", expires: " + ListTokensCommand.expiry(token)
                    + "; it will not be shown again");
            if (secret.limited() && expires.expiresInMs() == 0) {
                printNote("the lifetime is limited by the token that you authenticated with");
            }
        }
        return new CommandResult(token, secret.token());
    }
}
