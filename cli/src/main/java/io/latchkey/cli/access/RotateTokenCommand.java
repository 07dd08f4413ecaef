package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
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
    private @Nullable Duration expires;

    @Override
    protected CommandResult execute() throws InterruptedException {
        Map<String, Object> body = body();
        String id = argument.findIn(queryNode(TOKENS)).path("id").asText();
        JsonNode token = send("POST", TOKENS + "/" + id + "/rotate", body);
        if (!asJson()) {
            printNote("rotated token " + id + " for " + token.path("name").asText() + ", expires: "
                    + ListTokensCommand.expiry(token) + "; the secret will not be shown again");
            if (token.path("limited").asBoolean()) {
                printNote("the lifetime is limited by the token that created it, or that you authenticated with");
            }
            printNote(
                    token.hasNonNull("overlap")
                            ? "the previous secret is " + ListTokensCommand.validity(token.path("overlap"))
                                    + "; 'latchkey tokens list' shows whether it is in use"
                            : "the previous secret is no longer valid");
        }
        return new CommandResult(token, token.path("token").asText());
    }

    private Map<String, Object> body() {
        Map<String, Object> body = new TreeMap<>();
        if (overlap != null) {
            body.put("overlapMs", overlap.toMillis());
        }
        if (CreateTokenCommand.LifetimeConverter.NEVER.equals(expires)) {
            body.put("neverExpires", true);
        } else if (Duration.ZERO.equals(expires)) {
            throw usageError("--expires must be greater than zero");
        } else if (expires != null) {
            body.put("expiresInMs", expires.toMillis());
        }
        return body;
    }
}
