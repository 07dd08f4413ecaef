package io.latchkey.server.security.authz;

import io.latchkey.server.security.account.TokenLifetimePolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which tokens end together with which others, and for whom they were made. */
public final class TokenLineage {
    private final AccessPolicy rights;
    private final Collection<Token> tokens;
    private final Map<String, List<Token>> bySource = new HashMap<>();

    public TokenLineage(AccessPolicy rights) {
        this.rights = rights;
        this.tokens = rights.tokens();
        for (Token token : tokens) {
            bySource.computeIfAbsent(token.source(), source -> new ArrayList<>())
                    .add(token);
        }
    }

    /** These tokens, and all that were made with them. */
    public Set<Token> with(Collection<Token> first) {
        Set<Token> found = new LinkedHashSet<>(first);
        Deque<Token> next = new ArrayDeque<>(first);
        while (!next.isEmpty()) {
            for (Token made : bySource.getOrDefault(next.remove().id(), List.of())) {
                if (found.add(made)) {
                    next.add(made);
                }
            }
        }
        return found;
    }

    /** The valid tokens of applications that somebody has made, himself or with tokens that he has made. */
    public List<Token> ofMaker(String maker) {
        return tokens.stream()
                .filter(token -> !token.ended() && token.user().isEmpty())
                .filter(token -> maker(token).equals(maker))
                .toList();
    }

    /** Who has made the token, or the first of the tokens by which it came about. */
    public String maker(Token token) {
        Token first = token;
        Set<String> seen = new HashSet<>();
        for (Token above = source(first); above != null && seen.add(above.id()); above = source(above)) {
            first = above;
        }
        return first.madeBy();
    }

    private @Nullable Token source(Token token) {
        return token.source().isEmpty() ? null : rights.token(token.source());
    }

    /** The valid tokens that sign in a user, the oldest first. */
    public List<Token> ofUser(String user) {
        return tokens.stream()
                .filter(token -> !token.ended() && token.user().equals(user))
                .sorted((a, b) -> Long.compare(a.madeMs(), b.madeMs()))
                .toList();
    }

    /**
     * Tokens that have to end now: their time is over, or what they belong to has ended. A server of an earlier release
     * may have ended that, and such a server ends nothing else with it.
     *
     * @param unseenDays as in {@link TokenLifetimePolicy}
     */
    public List<Token> due(long nowMs, int unseenDays) {
        return tokens.stream()
                .filter(token -> !token.ended()
                        && (token.isDue(nowMs) || isLeftOver(token) || isUnseen(token, nowMs, unseenDays)))
                .toList();
    }

    /** Whether the company's provider has not let in the token's user for so long that he may have left. */
    private boolean isUnseen(Token token, long nowMs, int unseenDays) {
        User user = rights.user(token.user());
        OidcUser person = user == null ? null : user.person();
        return person != null && unseenDays > 0 && person.isUnseen(nowMs, unseenDays);
    }

    /** People with tokens of their own of whom an earlier release has not noted when they were here. */
    public List<User> neverSeen() {
        return tokens.stream()
                .filter(token -> !token.ended() && !token.user().isEmpty())
                .map(token -> rights.user(token.user()))
                .filter(user ->
                        user != null && user.person() != null && user.person().seenDay() == 0)
                .distinct()
                .toList();
    }

    /**
     * Whether nobody answers for a token any more: its maker is removed or disabled, or the company's provider has not
     * let him in for long.
     *
     * @param unseenDays what counts as long
     */
    public boolean isOrphan(Token token, long nowMs, int unseenDays) {
        String maker = maker(token);
        User user = rights.user(maker);
        if (user == null) {
            return !maker.equals(Identity.ADMIN_KEY.toString());
        }
        OidcUser person = user.person();
        return user.disabled() || (person != null && (user.roles().isEmpty() || person.isUnseen(nowMs, unseenDays)));
    }

    private boolean isLeftOver(Token token) {
        Token source = source(token);
        User user = rights.user(token.user());
        return (!token.source().isEmpty() && (source == null || source.ended()))
                || (!token.user().isEmpty() && (user == null || user.disabled()));
    }
}
