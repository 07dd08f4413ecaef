package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.KeyName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** Lists or revokes the application tokens that would survive the revocation of a login. */
final class LoginTokensOption {
    private static final String CREATED = "createdTokens";

    @Option(
            names = "--with-tokens",
            description = "For a login, also revoke all application tokens that its user has created since signing in."
                    + " Default: they stay valid and are listed.")
    private boolean withTokens;

    boolean isGiven() {
        return withTokens;
    }

    /** Returns the path of the request that revokes a token. */
    String path(String id) {
        return AdminCommand.TOKENS + "/" + KeyName.encode(id) + (withTokens ? "?withTokens=true" : "");
    }

    /**
     * Describes the application tokens of the revoked logins, if there are any.
     *
     * @param listing the token list from before the revocation
     */
    Optional<String> note(JsonNode listing, List<String> revoked) {
        Set<String> created = new HashSet<>();
        for (JsonNode token : listing.path("tokens")) {
            if (revoked.contains(token.path("id").asText())) {
                token.path(CREATED).forEach(id -> created.add(id.asText()));
            }
        }
        List<String> names = new ArrayList<>();
        for (JsonNode token : listing.path("tokens")) {
            String id = token.path("id").asText();
            if (created.contains(id) && !revoked.contains(id)) {
                names.add(token.path("name").asText() + " (" + id + ")");
            }
        }
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String list = String.join(", ", names);
        return Optional.of(
                withTokens
                        ? "also revoked the application tokens created since the login: " + list
                        : "application tokens created since the login stay valid: " + list
                                + "; to revoke one, run 'latchkey tokens revoke ID'");
    }
}
