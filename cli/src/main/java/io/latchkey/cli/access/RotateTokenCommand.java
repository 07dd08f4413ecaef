package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.server.api.access.RotationRequest;
import io.latchkey.server.api.access.TokenInfo;
import io.latchkey.server.api.access.TokenLifetime;
import io.latchkey.server.api.access.TokenList;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "rotate",
        description = "Give an access token a new secret and expiry, and print the secret.%nClients that switch to it"
                + " during the overlap keep their sessions and locks. An expired token can be rotated too.",
        footer = {
            "  (umask 077; latchkey tokens rotate billing > billing.new) && mv billing.new billing.token",
            "  latchkey tokens rotate billing --overlap 1h --expires 90d"
        })
final class RotateTokenCommand extends AdminCommand {
    @Mixin
    private final TokenArgument argument = new TokenArgument();

    @Option(
            names = "--overlap",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "How long the previous secret stays valid, but never beyond its current expiry. 0s invalidates"
                            + " it immediately, and its clients lose their locks. Default: 24h.")
    private @Nullable Duration overlap;

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            converter = CreateTokenCommand.LifetimeConverter.class,
            description = "Lifetime from now, such as 90d, or 'never'. Default: the token's previous lifetime.")
    private TokenLifetime expires = TokenLifetime.DEFAULT;

    @Override
    protected CommandResult execute() throws InterruptedException {
        String id = argument.findIn(get(TOKENS, TokenList.class)).id();
        RotationRequest request = new RotationRequest(overlap == null ? null : overlap.toMillis(), expires);
        TokenInfo token = send("POST", TOKENS + "/" + id + "/rotate", request, TokenInfo.class);
        TokenInfo.Secret secret = Objects.requireNonNull(token.secret());
        if (!asJson()) {
            printNote("rotated token " + id + " for " + token.name() + ", expires: " + ListTokensCommand.expiry(token)
                    + "; the secret will not be shown again");
            if (secret.limited()) {
                printNote("the lifetime is limited by the token that created it, or that you authenticated with");
            }
            printNote(
                    token.overlap() != null
                            ? "the previous secret is " + ListTokensCommand.validity(token.overlap())
                                    + "; 'latchkey tokens list' shows whether it is in use"
                            : "the previous secret is no longer valid");
        }
        return new CommandResult(token, secret.token());
    }
}
