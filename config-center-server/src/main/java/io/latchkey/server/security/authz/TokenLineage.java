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

/** Tracks which tokens derive from which, and who created them. */
public final class TokenLineage {
    private final AccessPolicy policy;
    private final Collection<Token> tokens;
    private final Map<String, List<Token>> bySource = new HashMap<>();
    private final Map<String, List<Token>> applicationTokensByCreator = new HashMap<>();

    public TokenLineage(AccessPolicy policy) {
        this.policy = policy;
        this.tokens = policy.tokens();
        for (Token token : tokens) {
            bySource.computeIfAbsent(token.source(), source -> new ArrayList<>())
                    .add(token);
            if (token.user().isEmpty()) {
                applicationTokensByCreator
                        .computeIfAbsent(token.madeBy(), creator -> new ArrayList<>())
                        .add(token);
            }
        }
    }

    /** Returns the tokens and all tokens created with them. */
    public Set<Token> withDescendants(Collection<Token> first) {
        Set<Token> found = new LinkedHashSet<>(first);
        Deque<Token> next = new ArrayDeque<>(first);
        while (!next.isEmpty()) {
            for (Token created : bySource.getOrDefault(next.remove().id(), List.of())) {
                if (found.add(created)) {
                    next.add(created);
                }
            }
        }
        return found;
    }

    /** Returns the valid application tokens that an identity created, directly or through its tokens. */
    public List<Token> createdBy(String creator) {
        return tokens.stream()
                .filter(token -> !token.ended() && token.user().isEmpty())
                .filter(token -> rootCreator(token).equals(creator))
                .toList();
    }

    /**
     * Returns the valid application tokens that may have been created with a login, and their descendants. A token does
     * not record its login, so these are all that the user created during the login's lifetime.
     *
     * @param login a personal token; for any other token, the result is empty
     */
    public List<Token> createdDuring(Token login) {
        List<Token> created = applicationTokensByCreator.getOrDefault(login.user(), List.of()).stream()
                .filter(token -> token.madeMs() >= login.madeMs())
                .filter(token -> !login.ended() || token.madeMs() <= login.expiresMs())
                .toList();
        return withDescendants(created).stream().filter(token -> !token.ended()).toList();
    }

    /** Returns the creator of the token's root ancestor. */
    public String rootCreator(Token token) {
        Token first = token;
        Set<String> seen = new HashSet<>();
        for (Token above = source(first); above != null && seen.add(above.id()); above = source(above)) {
            first = above;
        }
        return first.madeBy();
    }

    private @Nullable Token source(Token token) {
        return token.source().isEmpty() ? null : policy.token(token.source());
    }

    /** Returns the user's valid personal tokens, oldest first. */
    public List<Token> ofUser(String user) {
        return tokens.stream()
                .filter(token -> !token.ended() && token.user().equals(user))
                .sorted((a, b) -> Long.compare(a.madeMs(), b.madeMs()))
                .toList();
    }

    /**
     * Returns the tokens that must end now, because they have expired or their owner or parent has ended. An earlier
     * release may have ended the latter without cascading.
     *
     * @param unseenDays see {@link TokenLifetimePolicy}
     */
    public List<Token> dueForExpiry(long nowMs, int unseenDays) {
        return tokens.stream()
                .filter(token -> !token.ended()
                        && (token.isDue(nowMs) || isLeftOver(token) || isUserInactive(token, nowMs, unseenDays)))
                .toList();
    }

    /** Returns whether the token's user has not signed in through SSO for so long that they may have left. */
    private boolean isUserInactive(Token token, long nowMs, int unseenDays) {
        User user = policy.user(token.user());
        OidcUser person = user == null ? null : user.person();
        return person != null && unseenDays > 0 && person.isInactive(nowMs, unseenDays);
    }

    /** Returns the users with personal tokens whose last sign-in an earlier release did not record. */
    public List<User> usersWithoutRecordedSignIn() {
        return tokens.stream()
                .filter(token -> !token.ended() && !token.user().isEmpty())
                .map(token -> policy.user(token.user()))
                .filter(user ->
                        user != null && user.person() != null && user.person().seenDay() == 0)
                .distinct()
                .toList();
    }

    /**
     * Returns whether the token is orphaned: its creator is deleted, disabled, or has not signed in through SSO for a
     * long time.
     *
     * @param unseenDays the inactivity threshold
     */
    public boolean isOrphan(Token token, long nowMs, int unseenDays) {
        String creator = rootCreator(token);
        User user = policy.user(creator);
        if (user == null) {
            return !creator.equals(Identity.ADMIN_KEY.id());
        }
        OidcUser person = user.person();
        return user.disabled() || (person != null && (user.roles().isEmpty() || person.isInactive(nowMs, unseenDays)));
    }

    private boolean isLeftOver(Token token) {
        Token source = source(token);
        User user = policy.user(token.user());
        return (!token.source().isEmpty() && (source == null || source.ended()))
                || (!token.user().isEmpty() && (user == null || user.disabled()));
    }
}
