package io.latchkey.server.security.account;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Invalidation;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.latchkey.server.security.authz.LoginSession;
import io.latchkey.server.security.authz.OidcAccounts;
import io.latchkey.server.security.authz.OidcUser;
import io.latchkey.server.security.authz.ProviderAccount;
import io.latchkey.server.security.authz.Role;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.authz.TokenLineage;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A change to users, roles or tokens, expressed as the requests of one transaction. The requests are conditional on the
 * version of {@link AccessStore#ROOT}, so each change is validated against the policy that it modifies. Otherwise two
 * concurrent changes could together remove the last administrator.
 */
public final class AccessChange {
    /** The ACL of znodes that are inaccessible on the client port. No password has this hash. */
    public static final List<Acl> SERVER_ONLY = List.of(new Acl(Acl.ALL, new Id("digest", "latchkey:-")));

    /** The maximum number of valid application tokens per creator, including tokens created with those tokens. */
    public static final int TOKENS_MAX = 1_000;
    /**
     * The maximum number of valid personal tokens per user. Exceeding it ends the oldest token, so the user is never
     * locked out.
     */
    public static final int PERSONAL_TOKENS_MAX = 100;

    /** Keeps a token's znode small enough to be written at the data limit. */
    public static final int PREVIOUS_SECRETS_MAX = 24;

    private static final int CLEANUP_BATCH_MAX = 100;
    private static final int TOKENS_NAMED_MAX = 10;

    private final DataTree tree;
    private final AccessPolicy policy;
    private final TokenLineage families;
    private final AccessRequests requests = new AccessRequests();

    private AccessChange(DataTree tree) {
        this.tree = tree;
        policy = AccessStore.read(tree);
        families = new TokenLineage(policy);
    }

    /** Describes the change to apply. */
    public interface Plan {
        /** @throws AccessChangeException if the change is not possible in the current state */
        void add(AccessChange change);
    }

    /** Returns the requests for a plan, or an empty list if there is nothing to do. */
    public static List<Request> plan(DataTree tree, Plan plan) {
        AccessChange change = new AccessChange(tree);
        plan.add(change);
        return change.requests.all;
    }

    public AccessPolicy policy() {
        return policy;
    }

    /** Rejects the change if the caller's credential is no longer valid. */
    public void requireValidCredential(Authentication authentication) {
        Invalidation reason = authentication.invalidReason(tree, policy);
        if (reason != null) {
            throw AccessChangeException.conflict(reason.message());
        }
    }

    /**
     * Rejects the change if the user was modified concurrently.
     *
     * @param seen the expected version, or -1 for any
     */
    public void requireUserVersion(String name, int seen) {
        requireVersion("user '" + name + "'", AccessStore.versionOfUser(tree, name), seen);
    }

    /** Rejects the change if the role was modified concurrently. */
    public void requireRoleVersion(String name, int seen) {
        requireVersion("role '" + name + "'", AccessStore.versionOfRole(tree, name), seen);
    }

    private static void requireVersion(String what, int now, int seen) {
        if (seen >= 0 && seen != now) {
            throw AccessChangeException.conflict(
                    what + " was " + (seen == 0 ? "created " : now == 0 ? "deleted " : "changed ")
                            + "concurrently; nothing was changed. Reload it and retry");
        }
    }

    /** Stores the user. Changing the password or disabling the user ends all of the user's sign-ins. */
    public void put(User user) {
        put(List.of(user));
    }

    private void put(List<User> changed) {
        Map<String, User> users = users();
        for (User user : changed) {
            user.roles().forEach(this::requireRole);
            User before = users.put(user.name(), user);
            if (before != null && before.requiresReauthentication(user)) {
                endSignIns(user.name());
            }
            requests.store(AccessStore.USERS, user.name(), AccessStore.encode(user));
        }
        requireAdministrator(users);
        if (policy.isOpen() && !policy.isStored(Role.ANONYMOUS)) {
            denyAnonymous();
        }
    }

    /**
     * Stores the role without rules. A server of the previous release, during an upgrade or after a rollback, would
     * take its absence for full access.
     */
    private void denyAnonymous() {
        put(new Role(Role.ANONYMOUS, List.of()));
    }

    /**
     * Ends a person's browser sessions, personal tokens and client sessions under all linked user names. Application
     * tokens remain valid.
     *
     * @param disable whether to also disable the users
     * @return the person's user names
     */
    public Set<String> signOut(String name, boolean disable) {
        if (policy.user(name) == null) {
            throw AccessChangeException.missing("user '" + name + "' not found");
        }
        Set<String> names = LinkedIdentities.of(tree, policy).names(name);
        put(names.stream()
                .map(policy::user)
                .filter(Objects::nonNull)
                .map(user -> user.signOut(disable))
                .toList());
        return names;
    }

    /** Ends the user's browser sessions and personal tokens. Application tokens remain valid. */
    private void endSignIns(String user) {
        remove(families.ofUser(user));
        AccessStore.sessionsOf(tree, user).forEach(requests::delete);
    }

    /**
     * Creates a user for a person authenticated by the identity provider, or updates that user's roles. No other person
     * can become this user, and this person never takes over an existing user.
     *
     * @param name the name from the provider, which may already be taken locally
     */
    public void provisionOidcUser(OidcUser oidcUser, String name, List<String> roles) {
        User there = policy.user(oidcUser.account());
        OidcUser before = there == null ? null : there.person();
        if (there == null || before == null) {
            createOidcUser(oidcUser, name, roles);
            return;
        } else if (there.disabled()) {
            throw AccessChangeException.conflict("user '" + there.name() + "' is disabled; contact an administrator");
        }
        User now = there.with(roles, false);
        if (!now.equals(there)) {
            put(now);
        }
        OidcUser seen = before.withSignIn(oidcUser);
        if (!seen.equals(before)) {
            requests.change(OidcAccounts.path(oidcUser.account()), OidcAccounts.encode(there.name(), seen));
        }
    }

    /**
     * Removes the roles, sessions and personal tokens of a person that the provider no longer accepts. Does nothing for
     * an unknown account.
     */
    public void deprovision(ProviderAccount account) {
        User there = policy.user(account);
        if (there != null) {
            endSignIns(there.name());
            if (!there.roles().isEmpty()) {
                put(there.with(List.of(), there.disabled()));
            }
        }
    }

    private void createOidcUser(OidcUser oidcUser, String name, List<String> roles) {
        ProviderAccount account = oidcUser.account();
        User other = policy.users().stream()
                .filter(user -> user.disabled() && mayMatchLegacyUser(user, account, name))
                .findFirst()
                .orElse(null);
        if (other != null) {
            throw AccessChangeException.conflict("the disabled user '" + other.name()
                    + "' may be the same person; an administrator must enable or delete that user first");
        }
        String free = OidcAccounts.availableName(
                name,
                account.issuer(),
                taken ->
                        policy.user(taken) != null || !families.createdBy(taken).isEmpty());
        put(new User(free, null, null, roles, false, 0, oidcUser));
        String path = OidcAccounts.path(account);
        if (tree.node(path) != null) {
            requests.delete(path); // Left over from a user that an earlier release removed.
        }
        requests.add(OidcAccounts.PATH, OidcAccounts.name(account), OidcAccounts.encode(free, oidcUser));
    }

    /**
     * Returns whether an apparently new account may belong to the user. Earlier releases did not record which users
     * came from the provider, and the provider's URL may have changed since.
     */
    private static boolean mayMatchLegacyUser(User user, ProviderAccount account, String name) {
        ProviderAccount before = user.account();
        return before == null ? user.name().equals(name) : before.subject().equals(account.subject());
    }

    /**
     * Links two users as the same person.
     *
     * @param as the other user; the same name to mark the user as distinct from all others; or empty to match by name
     *     again
     * @param by the caller
     */
    public void linkUsers(String user, String as, Identity by) {
        if (!as.isEmpty() && !as.equals(user) && policy.user(as) == null) {
            throw AccessChangeException.missing("cannot link " + user + " to user '" + as + "': user not found");
        }
        LinkedIdentities now = LinkedIdentities.of(tree, policy);
        Set<String> names = now.names(user);
        if (by.kind() == Identity.IdentityType.USER
                && names.size() > 1
                && names.contains(by.name())
                && (as.isEmpty() || as.equals(user) || !names.contains(as))) {
            throw AccessChangeException.conflict(
                    String.join(" and ", names) + " are your own accounts; only another administrator can unlink them");
        }
        forgetPerson(user);
        if (!as.isEmpty()) {
            requests.add(LinkedIdentities.PATH, user, LinkedIdentities.encode(as));
        }
    }

    private void forgetPerson(String user) {
        String path = LinkedIdentities.PATH + "/" + user;
        if (tree.node(path) != null) {
            requests.delete(path);
        }
    }

    public void removeUser(String name) {
        Map<String, User> users = users();
        User user = users.remove(name);
        if (user == null) {
            throw AccessChangeException.missing("user '" + name + "' not found");
        }
        requireAdministrator(users);
        endSignIns(name);
        requests.remove(AccessStore.USERS, name);
        forgetPerson(name);
        if (user.account() != null) {
            requests.delete(OidcAccounts.path(user.account()));
        }
    }

    /** Rejects the change if the user created application tokens, which would outlive the user's access unnoticed. */
    public void requireNoTokensOf(String user) {
        List<Token> tokens = families.createdBy(user);
        if (!tokens.isEmpty()) {
            String shown = tokens.stream()
                    .limit(TOKENS_NAMED_MAX)
                    .map(token -> token.id() + " (" + token.name() + ")")
                    .collect(Collectors.joining(", "));
            throw AccessChangeException.conflict(user + " created application tokens that are still valid: " + shown
                    + (tokens.size() > TOKENS_NAMED_MAX ? " and " + (tokens.size() - TOKENS_NAMED_MAX) + " more" : "")
                    + "; nothing was changed. Revoke them with --with-tokens (withTokens=true), or keep them with"
                    + " --keep-tokens (withTokens=false)");
        }
    }

    /** Revokes the application tokens that the user created. */
    public void removeTokensOf(String user) {
        remove(families.createdBy(user));
    }

    public void put(Role role) {
        if (role.isImmutable()) {
            throw AccessChangeException.conflict(
                    "role '" + role.name() + "' is built in and cannot be changed; choose another name");
        }
        requests.store(AccessStore.ROLES, role.name(), AccessStore.encode(role));
    }

    public void removeRole(String name) {
        Role role = policy.role(name);
        if (role == null) {
            throw AccessChangeException.missing("role '" + name + "' not found");
        } else if (name.equals(Role.ANONYMOUS)) {
            denyAnonymous();
            return;
        } else if (!policy.isStored(name)) {
            throw AccessChangeException.conflict("role '" + name + "' is built in and cannot be deleted");
        }
        List<String> holders = new ArrayList<>();
        policy.users().stream().filter(user -> user.roles().contains(name)).forEach(user -> holders.add(user.name()));
        policy.tokens().stream()
                .filter(token -> !token.ended() && token.roles().contains(name))
                .forEach(token -> holders.add("token " + token.id()));
        if (!holders.isEmpty()) {
            throw AccessChangeException.conflict(
                    "role '" + name + "' is still assigned to " + String.join(", ", holders) + "; unassign it first");
        }
        requests.remove(AccessStore.ROLES, name);
    }

    public void put(Token token) {
        token.roles().forEach(this::requireRole);
        if (!token.user().isEmpty()) {
            endOldest(token);
        } else {
            String creator = families.rootCreator(token);
            if (families.createdBy(creator).size() >= TOKENS_MAX) {
                throw AccessChangeException.conflict(creator + " has reached the limit of " + TOKENS_MAX
                        + " valid tokens; revoke unused ones (latchkey tokens list), and set an expiry on new ones");
            }
        }
        requests.store(AccessStore.TOKENS, token.id(), AccessStore.encode(token));
    }

    /** Ends the user's oldest token if needed to stay within the limit. */
    private void endOldest(Token next) {
        List<Token> own = families.ofUser(next.user());
        List<Token> others = own.stream()
                .filter(token -> families.withDescendants(List.of(token)).stream()
                        .noneMatch(created -> created.id().equals(next.source())))
                .toList();
        int tooMany = own.size() + 1 - PERSONAL_TOKENS_MAX;
        if (tooMany > others.size()) {
            throw AccessChangeException.conflict(
                    "the chain of tokens created by other tokens is too long; authenticate with your password");
        } else if (tooMany > 0) {
            remove(others.subList(0, tooMany));
        }
    }

    /** Stores the result of {@link Token#rotate}. An expired token is subject to the same limits as a new one. */
    public void putRotated(Token token) {
        Token source = policy.token(token.source());
        if (!token.source().isEmpty() && (source == null || source.ended())) {
            throw AccessChangeException.conflict("token " + token.id() + " ends with token " + token.source()
                    + ", which is no longer valid; rotate that token first, or create a new one");
        } else if (token.previous().size() > PREVIOUS_SECRETS_MAX) {
            throw AccessChangeException.conflict("a token must not have more than " + PREVIOUS_SECRETS_MAX
                    + " valid previous secrets; run 'latchkey tokens end-overlap " + token.id()
                    + "', and use a shorter overlap");
        } else if (requireToken(token.id()).ended()) {
            put(token);
        } else {
            requests.store(AccessStore.TOKENS, token.id(), AccessStore.encode(token));
        }
    }

    /** Invalidates the token's previous secrets that expire by that time. */
    public void endOverlap(Token token, long timeMs) {
        if (token.isOverlapDue(timeMs)) {
            requests.store(AccessStore.TOKENS, token.id(), AccessStore.encode(token.withoutSecretsDueBy(timeMs)));
        }
    }

    /** Revokes a token and all tokens created with it. */
    public void removeToken(String id) {
        remove(List.of(requireToken(id)));
    }

    /** Returns the token, or rejects the change if it does not exist. */
    public Token requireToken(String id) {
        Token token = policy.token(id);
        if (token == null) {
            throw AccessChangeException.missing(
                    "token '" + id + "' not found; the ID is the part between the first two underscores");
        }
        return token;
    }

    /** Removes the application tokens that may have been created with a login. */
    public void removeTokensCreatedDuring(String loginId) {
        Token login = policy.token(loginId);
        if (login != null) {
            remove(families.createdDuring(login));
        }
    }

    private void remove(List<Token> tokens) {
        families.withDescendants(tokens).forEach(token -> requests.remove(AccessStore.TOKENS, token.id()));
    }

    /**
     * Stores a session. Sessions do not affect permissions, so the version of {@link AccessStore#ROOT} is unchanged.
     */
    public void put(String secret, LoginSession session) {
        requests.add(AccessStore.SESSIONS, TokenFormat.hash(secret), AccessStore.encode(session));
    }

    public void removeSession(String secret) {
        String path = AccessStore.SESSIONS + "/" + TokenFormat.hash(secret);
        if (tree.node(path) != null) {
            requests.delete(path);
        }
    }

    /**
     * Ends expired tokens, the tokens created with them, overlaps and browser sessions. Ended tokens stay listed for a
     * while, so that users can see why an application is rejected.
     */
    public void endExpired(long nowMs, CredentialReaper.Limits limits) {
        List<Token> due = families.dueForExpiry(nowMs, limits.unseenDays()).stream()
                .limit(CLEANUP_BATCH_MAX)
                .toList();
        families.usersWithoutRecordedSignIn().stream()
                .limit(CLEANUP_BATCH_MAX)
                .forEach(user -> startTrackingSignIns(user, nowMs));
        Set<Token> ending = families.withDescendants(due);
        policy.tokens().stream()
                .filter(token -> token.isOverlapDue(nowMs) && !ending.contains(token))
                .limit(CLEANUP_BATCH_MAX)
                .forEach(token -> endOverlap(token, nowMs));
        for (Token token : ending) {
            if (!token.ended()) {
                requests.store(AccessStore.TOKENS, token.id(), AccessStore.encode(token.end(nowMs)));
            }
        }
        policy.tokens().stream()
                .filter(token -> token.isPastRetention(nowMs))
                .limit(CLEANUP_BATCH_MAX)
                .forEach(token -> requests.remove(AccessStore.TOKENS, token.id()));
        AccessStore.expiredSessions(tree, nowMs, limits.idleMs(), CLEANUP_BATCH_MAX)
                .forEach(requests::delete);
    }

    /** Starts tracking the last provider sign-in of a user who existed before an upgrade. */
    private void startTrackingSignIns(User user, long nowMs) {
        OidcUser before = Objects.requireNonNull(user.person());
        OidcUser now = new OidcUser(before.account(), before.names(), TimeUnit.MILLISECONDS.toDays(nowMs));
        requests.change(OidcAccounts.path(now.account()), OidcAccounts.encode(user.name(), now));
    }

    /** Records the day on which each token was used, if it is later than the stored day. */
    void recordTokenUsage(Map<String, Long> days) {
        UsageData before = UsageData.readFrom(tree);
        long today = days.values().stream().mapToLong(Long::longValue).max().orElse(0);
        UsageData now = before.with(days, policy, today);
        String path = AccessStore.ROOT + "/" + UsageData.NAME;
        if (now.equals(before)) {
            return;
        } else if (tree.node(path) == null) {
            requests.add(AccessStore.ROOT, UsageData.NAME, now.encode());
        } else {
            requests.change(path, now.encode());
        }
    }

    private Map<String, User> users() {
        Map<String, User> users = new HashMap<>();
        policy.users().forEach(user -> users.put(user.name(), user));
        return users;
    }

    private void requireRole(String name) {
        if (policy.role(name) == null) {
            throw AccessChangeException.conflict(
                    "role '" + name + "' not found"); // The caller may not be allowed to see which roles exist.
        }
    }

    private static void requireAdministrator(Map<String, User> users) {
        if (!new AccessPolicy(users, Map.of(), Map.of()).hasAdministrator()) {
            throw AccessChangeException.conflict(
                    "at least one administrator with a password must remain; assign the role " + Role.ADMIN
                            + " to another user first");
        }
    }

    /** Collects the requests of one transaction that modifies znodes under {@link AccessStore#ROOT}. */
    private final class AccessRequests {
        private final List<Request> all = new ArrayList<>();
        /** The parents that this transaction creates. */
        private final Set<String> parents = new HashSet<>();

        private boolean touched;

        /** Creates or updates a znode that affects permissions. */
        void store(String parent, String name, byte[] data) {
            touch();
            String path = parent + "/" + name;
            if (tree.node(path) == null) {
                add(parent, name, data);
            } else {
                all.add(new Request.SetData(path, data, Request.ANY_VERSION));
            }
        }

        /** Deletes a znode that affects permissions. */
        void remove(String parent, String name) {
            touch();
            delete(parent + "/" + name);
        }

        /**
         * Creates a znode that does not affect permissions, leaving the version of {@link AccessStore#ROOT} unchanged.
         */
        void add(String parent, String name, byte[] data) {
            if (tree.node(parent) == null && parents.add(parent)) {
                create(parent, null);
            }
            create(parent + "/" + name, data);
        }

        /** Updates a znode that does not affect permissions, unless it was modified concurrently. */
        void change(String path, byte[] data) {
            ZNode node = tree.node(path);
            all.add(new Request.SetData(path, data, node == null ? Request.ANY_VERSION : node.version()));
        }

        void delete(String path) {
            all.add(new Request.Delete(path, Request.ANY_VERSION));
        }

        private void touch() {
            ZNode root = tree.node(AccessStore.ROOT);
            if (touched) {
                return;
            } else if (root == null) {
                create(AccessStore.ROOT, null);
            } else {
                all.add(new Request.SetData(AccessStore.ROOT, null, root.stat().version()));
            }
            touched = true;
        }

        private void create(String path, byte @Nullable [] data) {
            all.add(new Request.Create(path, data, AccessChange.SERVER_ONLY, CreateMode.PERSISTENT));
        }
    }
}
