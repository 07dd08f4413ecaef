package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.access.TokenInfo;
import io.latchkey.server.api.access.TokenList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Lists or revokes the application tokens that would survive the revocation of a login. */
final class LoginTokensOption {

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
    List<String> notes(TokenList listing, List<String> revoked) {
        Map<String, String> created = linked(listing, revoked, TokenInfo.Usage::createdTokens);
        Map<String, String> rotated = linked(listing, revoked, TokenInfo.Usage::rotatedTokens);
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
    private static Map<String, String> linked(
            TokenList listing, List<String> revoked, Function<TokenInfo.Usage, List<String>> field) {
        Set<String> ids = new HashSet<>();
        for (TokenInfo token : listing.tokens()) {
            if (revoked.contains(token.id())) {
                ids.addAll(field.apply(Objects.requireNonNull(token.usage())));
            }
        }
        Map<String, String> names = new LinkedHashMap<>();
        for (TokenInfo token : listing.tokens()) {
            if (ids.contains(token.id()) && !revoked.contains(token.id())) {
                names.put(token.id(), token.name() + " (" + token.id() + ")");
            }
        }
        return names;
    }
}
