package io.latchkey.cli.access;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.api.access.TokenInfo;
import io.latchkey.server.api.access.TokenList;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Parameters;

/** The argument that selects an access token by its ID or name. */
final class TokenArgument {
    @Parameters(
            paramLabel = "ID_OR_NAME",
            description = "Token ID or name, as shown by 'latchkey tokens list'; not the secret.")
    private String text = "";

    /** Finds the token in the server's list. An ID takes precedence over a name, and a valid token over an expired one. */
    TokenInfo findIn(TokenList list) {
        List<TokenInfo> named = new ArrayList<>();
        for (TokenInfo token : list.tokens()) {
            if (token.id().equals(text)) {
                return token;
            } else if (token.name().equals(text)) {
                named.add(token);
            }
        }
        List<TokenInfo> valid = named.stream().filter(token -> !token.expired()).toList();
        List<TokenInfo> found = valid.isEmpty() ? named : valid;
        if (found.size() == 1) {
            return found.get(0);
        } else if (!found.isEmpty()) {
            List<String> ids = found.stream().map(TokenInfo::id).toList();
            throw new CliException(
                    ExitCode.USAGE,
                    "several tokens are named '" + text + "'; pass one of their IDs: " + String.join(", ", ids));
        } else if (text.startsWith("lk_")) {
            throw new CliException(
                    ExitCode.USAGE,
                    "pass the token's ID or name, not the secret. Other users of this machine can see command arguments");
        }
        throw new CliException(
                ExitCode.NOT_FOUND,
                "token '" + text
                        + "' not found; you must be its creator or an administrator. See 'latchkey tokens list'");
    }
}
