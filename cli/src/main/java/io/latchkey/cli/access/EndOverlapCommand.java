package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandResult;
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
        JsonNode token = argument.findIn(queryNode(TOKENS));
        String id = token.path("id").asText();
        long sessions = token.at("/overlap/sessions").asLong();
        if (sessions > 0 && !confirmed) {
            confirm("Revoke the sessions and leases (" + sessions + ") that still use the previous secret?");
        }
        send("DELETE", TOKENS + "/" + id + "/overlap", null);
        if (!asJson()) {
            out().println("token " + id + " accepts only its current secret");
            if (sessions > 0) {
                printNote("sessions and leases revoked with the previous secret: " + sessions);
            }
        }
        return CommandResult.NONE;
    }
}
