package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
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
    JsonNode findIn(JsonNode list) {
        List<JsonNode> named = new ArrayList<>();
        for (JsonNode token : list.path("tokens")) {
            if (token.path("id").asText().equals(text)) {
                return token;
            } else if (token.path("name").asText().equals(text)) {
                named.add(token);
            }
        }
        List<JsonNode> valid = named.stream()
                .filter(token -> !token.path("expired").asBoolean())
                .toList();
        List<JsonNode> found = valid.isEmpty() ? named : valid;
        if (found.size() == 1) {
            return found.get(0);
        } else if (!found.isEmpty()) {
            List<String> ids =
                    found.stream().map(token -> token.path("id").asText()).toList();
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
