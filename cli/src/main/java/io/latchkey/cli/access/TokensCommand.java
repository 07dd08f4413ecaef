package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.api.access.TokenList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "tokens",
        description = "Manage access tokens for applications.",
        subcommands = {
            ListTokensCommand.class,
            CreateTokenCommand.class,
            RotateTokenCommand.class,
            EndOverlapCommand.class,
            TokensCommand.RevokeToken.class
        },
        footer = {
            "  latchkey tokens create billing --role reader:billing --expires 90d > billing.token",
            "  latchkey get billing/rate --token-file billing.token",
            "  latchkey tokens list",
            "  latchkey tokens list --non-expiring --unused 90d --orphaned     candidates for revocation",
            "  latchkey tokens rotate billing --overlap 1h > billing.new",
            "  latchkey tokens revoke k3v9x2ab"
        })
public final class TokensCommand extends CommandGroup {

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

        @Mixin
        private final LoginTokensOption created = new LoginTokensOption();

        @Override
        protected CommandResult execute() throws InterruptedException {
            if (ids.stream().anyMatch(id -> id.startsWith("lk_"))) {
                throw new CliException(
                        ExitCode.USAGE,
                        "nothing was revoked: pass the token ID from 'latchkey tokens list', not the secret. Other users of"
                                + " this machine can see command arguments");
            }
            TokenList before = get(TOKENS, TokenList.class);
            for (String id : ids) {
                delete(created.path(id));
                if (!asJson()) {
                    out().println("revoked " + id);
                }
            }
            created.notes(before, ids).forEach(this::printNote);
            return CommandResult.NONE;
        }
    }
}
