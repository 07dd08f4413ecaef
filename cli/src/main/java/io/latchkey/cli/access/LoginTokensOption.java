package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.KeyName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/** Lists or revokes the application tokens that would survive the revocation of a login. */
final class LoginTokensOption {
    private static final String CREATED = "createdTokens";
    private static final String ROTATED = "rotatedTokens";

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
     * Describes the tokens that the revoked logins have created or rotated.
     *
     * @param listing the token list from before the revocation
     */
    List<String> notes(JsonNode listing, List<String> revoked) {
        Map<String, String> created = linked(listing, revoked, CREATED);
        Map<String, String> rotated = linked(listing, revoked, ROTATED);
        List<String> notes = new ArrayList<>();
        if (withTokens && !created.isEmpty()) {
            rotated.keySet().removeAll(created.keySet());
            notes.add("also revoked the application tokens created since the login: "
                    + String.join(", ", created.values()));
        } else if (!created.isEmpty()) {
            notes.add("application tokens created since the login stay valid: " + String.join(", ", created.values())
                    + "; to revoke one, run 'latchkey tokens revoke ID'");
        }
        if (!rotated.isEmpty()) {
            notes.add("tokens that the user rotated since the login stay valid: " + String.join(", ", rotated.values())
                    + "; if the login was stolen, run 'latchkey tokens rotate ID --overlap 0s' for each");
        }
        return notes;
    }

    /** Returns, by ID, the display names of the other tokens that a field of the revoked tokens lists. */
    private static Map<String, String> linked(JsonNode listing, List<String> revoked, String field) {
        Set<String> ids = new HashSet<>();
        for (JsonNode token : listing.path("tokens")) {
            if (revoked.contains(token.path("id").asText())) {
                token.path(field).forEach(id -> ids.add(id.asText()));
            }
        }
        Map<String, String> names = new LinkedHashMap<>();
        for (JsonNode token : listing.path("tokens")) {
            String id = token.path("id").asText();
            if (ids.contains(id) && !revoked.contains(id)) {
                names.put(id, token.path("name").asText() + " (" + id + ")");
            }
        }
        return names;
    }
}
