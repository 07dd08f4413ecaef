package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.server.api.access.TokenInfo;
import io.latchkey.server.api.access.TokenList;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "end-overlap",
        description = "Invalidate the previous secret of a rotated access token.%nClients that still use it lose their"
                + " sessions and locks, so check 'latchkey tokens list' first.",
        footer = {"  latchkey tokens list", "  latchkey tokens end-overlap billing"})
final class EndOverlapCommand extends AdminCommand {
    @Mixin
    private final TokenArgument argument = new TokenArgument();

    @Option(
            names = {"-y", "--yes"},
            description = "Do not prompt if sessions still use the previous secret.")
    private boolean confirmed;

    @Override
    protected CommandResult execute() throws InterruptedException {
        TokenInfo token = argument.findIn(get(TOKENS, TokenList.class));
        String id = token.id();
        long sessions = Optional.ofNullable(token.overlap())
                .map(TokenInfo.Overlap::usage)
                .map(TokenInfo.OverlapUsage::sessions)
                .orElse(0L);
        if (sessions > 0 && !confirmed) {
            confirm("Revoke the sessions and leases (" + sessions + ") that still use the previous secret?");
        }
        delete(TOKENS + "/" + id + "/overlap");
        if (!asJson()) {
            out().println("token " + id + " accepts only its current secret");
            if (sessions > 0) {
                printNote("sessions and leases revoked with the previous secret: " + sessions);
            }
        }
        return CommandResult.NONE;
    }
}
