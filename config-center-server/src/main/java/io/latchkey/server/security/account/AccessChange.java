package io.latchkey.server.security.account;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.latchkey.server.security.authz.LoginSession;
import io.latchkey.server.security.authz.OidcAccounts;
import io.latchkey.server.security.authz.OidcUser;
import io.latchkey.server.security.authz.OidcUser.ProviderAccount;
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
import org.jspecify.annotations.Nullable;

/**
 * A change of who may do what, as requests for one transaction. All of them are conditional on the version of
 * {@link AccessStore#ROOT}, so each is decided on the rights that it changes. Otherwise two changes at a time could
 * remove the last administrator together.
 */
public final class AccessChange {
    /** The ACL of nodes that nobody may use by the client port: no password has that hash. */
    public static final List<Acl> SERVER_ONLY = List.of(new Acl(Acl.ALL, new Id("digest", "latchkey:-")));

    /** How many valid tokens for applications somebody may have made, with those that these tokens have made. */
    public static final int TOKENS_MAX = 1_000;
    /** How many valid tokens may sign in one user. One more ends the oldest, so that nobody is shut out. */
    public static final int PERSONAL_TOKENS_MAX = 100;

    private static final int TIDIED_MAX = 100;

    private final DataTree tree;
    private final AccessPolicy rights;
    private final TokenLineage families;
    private final AccessRequests requests = new AccessRequests();

    private AccessChange(DataTree tree) {
        this.tree = tree;
        rights = AccessStore.read(tree);
        families = new TokenLineage(rights);
    }

    /** What is to be changed. */
    public interface Plan {
        /** @throws AccessChangeException if it can't be done as things are */
        void add(AccessChange change);
    }

    /** The requests of a plan; empty if there is nothing to do. */
    public static List<Request> plan(DataTree tree, Plan plan) {
        AccessChange change = new AccessChange(tree);
        plan.add(change);
        return change.requests.all;
    }

    public AccessPolicy rights() {
        return rights;
    }

    /** Refuses the change if who wants it proved something that no longer counts. */
    public void require(Authentication proof) {
        String why = proof.whyInvalid(tree, rights);
        if (why != null) {
            throw AccessChangeException.conflict(why);
        }
    }

    /**
     * Refuses the change if somebody else has set the user since.
     *
     * @param seen the version then, -1 if nobody says it
     */
    public void requireSeenUser(String name, int seen) {
        requireSeen("user '" + name + "'", AccessStore.versionOfUser(tree, name), seen);
    }

    /** The same for a role. */
    public void requireSeenRole(String name, int seen) {
        requireSeen("role '" + name + "'", AccessStore.versionOfRole(tree, name), seen);
    }

    private static void requireSeen(String what, int now, int seen) {
        if (seen >= 0 && seen != now) {
            throw AccessChangeException.conflict(
                    what + " was " + (seen == 0 ? "created " : now == 0 ? "deleted " : "changed ")
                            + "concurrently; nothing was changed. Reload it and retry");
        }
    }

    /** A new password, and being disabled, end all by which the user has signed in. */
    public void put(User user) {
        put(List.of(user));
    }

    private void put(List<User> changed) {
        Map<String, User> users = users();
        for (User user : changed) {
            user.roles().forEach(this::requireRole);
            User before = users.put(user.name(), user);
            if (before != null && before.hasToSignInAgain(user)) {
                endSignIns(user.name());
            }
            requests.store(AccessStore.USERS, user.name(), AccessStore.encode(user));
        }
        requireAdministrator(users);
    }

    /**
     * Ends all by which a human is signed in, whatever names he has: browsers, his own tokens, and sessions of clients.
     * Tokens of applications go on.
     *
     * @param disable whether he is let in no more
     * @return his names
     */
    public Set<String> signOut(String name, boolean disable) {
        if (rights.user(name) == null) {
            throw AccessChangeException.missing("user '" + name + "' not found");
        }
        Set<String> names = LinkedIdentities.of(tree, rights).names(name);
        put(names.stream()
                .map(rights::user)
                .filter(Objects::nonNull)
                .map(user -> user.signOut(disable))
                .toList());
        return names;
    }

    /** Ends the sign-ins of browsers and the user's own tokens. Tokens of applications go on. */
    private void endSignIns(String user) {
        remove(families.ofUser(user));
        AccessStore.sessionsOf(tree, user).forEach(requests::delete);
    }

    /**
     * Makes a user of somebody whom the provider has let in, or gives him the roles that he has there now. Nobody else
     * becomes that user, and this person becomes no user who was there before.
     *
     * @param name as the provider says; others may have it here
     */
    public void person(OidcUser who, String name, List<String> roles) {
        User there = rights.user(who.account());
        OidcUser before = there == null ? null : there.person();
        if (there == null || before == null) {
            newPerson(who, name, roles);
            return;
        } else if (there.disabled()) {
            throw AccessChangeException.conflict("user '" + there.name() + "' is disabled; contact an administrator");
        }
        User now = there.with(roles, false);
        if (!now.equals(there)) {
            put(now);
        }
        OidcUser seen = before.seen(who);
        if (!seen.equals(before)) {
            requests.change(OidcAccounts.path(who.account()), OidcAccounts.encode(there.name(), seen));
        }
    }

    /**
     * The provider lets somebody in no more: he loses his roles, his sign-ins and his own tokens. Nothing happens to
     * somebody who was never here.
     */
    public void expel(ProviderAccount account) {
        User there = rights.user(account);
        if (there != null) {
            endSignIns(there.name());
            if (!there.roles().isEmpty()) {
                put(there.with(List.of(), there.disabled()));
            }
        }
    }

    private void newPerson(OidcUser who, String name, List<String> roles) {
        ProviderAccount account = who.account();
        User other = rights.users().stream()
                .filter(user -> user.disabled() && mayBe(user, account, name))
                .findFirst()
                .orElse(null);
        if (other != null) {
            throw AccessChangeException.conflict("the disabled user '" + other.name()
                    + "' may be the same person; an administrator must enable or delete that user first");
        }
        String free = OidcAccounts.freeName(
                name,
                account.issuer(),
                taken -> rights.user(taken) != null || !families.ofMaker(taken).isEmpty());
        put(new User(free, null, null, roles, false, 0, who));
        String path = OidcAccounts.path(account);
        if (tree.node(path) != null) {
            requests.delete(path); // of a user whom an earlier release has removed
        }
        requests.add(OidcAccounts.PATH, OidcAccounts.name(account), OidcAccounts.encode(free, who));
    }

    /**
     * Whether somebody who seems to be new may be that user: an earlier release has not noted who is a person, and the
     * provider may have had another address then.
     */
    private static boolean mayBe(User user, ProviderAccount account, String name) {
        ProviderAccount before = user.account();
        return before == null ? user.name().equals(name) : before.subject().equals(account.subject());
    }

    /**
     * Says that two users are one human.
     *
     * @param as the other one; the same name if nobody else is this human; empty to leave it to the names again
     * @param by who says it
     */
    public void samePerson(String user, String as, Identity by) {
        if (!as.isEmpty() && !as.equals(user) && rights.user(as) == null) {
            throw AccessChangeException.missing("cannot link " + user + " to user '" + as + "': user not found");
        }
        LinkedIdentities now = LinkedIdentities.of(tree, rights);
        Set<String> names = now.names(user);
        if (by.kind() == Identity.Kind.USER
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

    /** Revokes the tokens that a user has made for applications. */
    public void removeTokensOf(String user) {
        remove(families.ofMaker(user));
    }

    public void put(Role role) {
        if (role.isBuiltIn()) {
            throw AccessChangeException.conflict(
                    "role '" + role.name() + "' is built in and cannot be changed; choose another name");
        }
        requests.store(AccessStore.ROLES, role.name(), AccessStore.encode(role));
    }

    public void removeRole(String name) {
        Role role = rights.role(name);
        if (role == null) {
            throw AccessChangeException.missing("role '" + name + "' not found");
        } else if (role.isBuiltIn()) {
            throw AccessChangeException.conflict("role '" + name + "' is built in and cannot be deleted");
        } else if (tree.node(AccessStore.ROLES + "/" + name) == null) {
            throw AccessChangeException.conflict("role '" + name + "' is built in and already has its default rules");
        }
        List<String> holders = new ArrayList<>();
        rights.users().stream().filter(user -> user.roles().contains(name)).forEach(user -> holders.add(user.name()));
        rights.tokens().stream()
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
            String maker = families.maker(token);
            if (families.ofMaker(maker).size() >= TOKENS_MAX) {
                throw AccessChangeException.conflict(maker + " has reached the limit of " + TOKENS_MAX
                        + " valid tokens; revoke unused ones (latchkey tokens list), and set an expiry on new ones");
            }
        }
        requests.store(AccessStore.TOKENS, token.id(), AccessStore.encode(token));
    }

    /** Makes room for one more token of a user. */
    private void endOldest(Token next) {
        List<Token> own = families.ofUser(next.user());
        List<Token> others = own.stream()
                .filter(token -> families.with(List.of(token)).stream()
                        .noneMatch(made -> made.id().equals(next.source())))
                .toList();
        int tooMany = own.size() + 1 - PERSONAL_TOKENS_MAX;
        if (tooMany > others.size()) {
            throw AccessChangeException.conflict(
                    "the chain of tokens created by other tokens is too long; authenticate with your password");
        } else if (tooMany > 0) {
            remove(others.subList(0, tooMany));
        }
    }

    /** Revokes a token, and all that were made with it. */
    public void removeToken(String id) {
        Token token = rights.token(id);
        if (token == null) {
            throw AccessChangeException.missing(
                    "token '" + id + "' not found; the ID is the part between the first two underscores");
        }
        remove(List.of(token));
    }

    private void remove(List<Token> tokens) {
        families.with(tokens).forEach(token -> requests.remove(AccessStore.TOKENS, token.id()));
    }

    /** A session changes nobody's rights, so the version of {@link AccessStore#ROOT} stays. */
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
     * Ends tokens and browsers' sign-ins whose time is over, and with each token all that were made with it. Tokens
     * stay in the list for a while, so that people see why an application is refused.
     */
    public void endOverdue(long nowMs, CredentialReaper.Limits limits) {
        List<Token> due = families.due(nowMs, limits.unseenDays()).stream()
                .limit(TIDIED_MAX)
                .toList();
        families.neverSeen().stream().limit(TIDIED_MAX).forEach(user -> beginToCount(user, nowMs));
        for (Token token : families.with(due)) {
            if (!token.ended()) {
                requests.store(AccessStore.TOKENS, token.id(), AccessStore.encode(token.end(nowMs)));
            }
        }
        rights.tokens().stream()
                .filter(token -> token.isOld(nowMs))
                .limit(TIDIED_MAX)
                .forEach(token -> requests.remove(AccessStore.TOKENS, token.id()));
        AccessStore.overdueSessions(tree, nowMs, limits.idleMs(), TIDIED_MAX).forEach(requests::delete);
    }

    /** From now on it counts when the provider has last let in somebody who was here before an upgrade. */
    private void beginToCount(User user, long nowMs) {
        OidcUser before = Objects.requireNonNull(user.person());
        OidcUser now = new OidcUser(before.account(), before.names(), TimeUnit.MILLISECONDS.toDays(nowMs));
        requests.change(OidcAccounts.path(now.account()), OidcAccounts.encode(user.name(), now));
    }

    /** Notes the days on which tokens were used, if they are later than those that are known. */
    void noteUses(Map<String, Long> days) {
        TokenUsageTracker.Noted before = TokenUsageTracker.Noted.in(tree);
        long today = days.values().stream().mapToLong(Long::longValue).max().orElse(0);
        TokenUsageTracker.Noted now = before.with(days, rights, today);
        String path = AccessStore.ROOT + "/" + TokenUsageTracker.Noted.NAME;
        if (now.equals(before)) {
            return;
        } else if (tree.node(path) == null) {
            requests.add(AccessStore.ROOT, TokenUsageTracker.Noted.NAME, now.encode());
        } else {
            requests.change(path, now.encode());
        }
    }

    private Map<String, User> users() {
        Map<String, User> users = new HashMap<>();
        rights.users().forEach(user -> users.put(user.name(), user));
        return users;
    }

    private void requireRole(String name) {
        if (rights.role(name) == null) {
            throw AccessChangeException.conflict("role '" + name + "' not found"); // others may not see which there are
        }
    }

    private static void requireAdministrator(Map<String, User> users) {
        if (!new AccessPolicy(users, Map.of(), Map.of()).hasAdministrator()) {
            throw AccessChangeException.conflict(
                    "at least one administrator with a password must remain; assign the role " + Role.ADMIN
                            + " to another user first");
        }
    }

    /** Collects the requests for one transaction that changes nodes below {@link AccessStore#ROOT}. */
    private final class AccessRequests {
        private final List<Request> all = new ArrayList<>();
        /** Those that the transaction makes. */
        private final Set<String> parents = new HashSet<>();

        private boolean touched;

        /** Makes or changes a node that rights depend on. */
        void store(String parent, String name, byte[] data) {
            touch();
            String path = parent + "/" + name;
            if (tree.node(path) == null) {
                add(parent, name, data);
            } else {
                all.add(new Request.SetData(path, data, Request.ANY_VERSION));
            }
        }

        /** Removes a node that rights depend on. */
        void remove(String parent, String name) {
            touch();
            delete(parent + "/" + name);
        }

        /** Makes a node that changes nobody's rights, so the version of {@link AccessStore#ROOT} stays. */
        void add(String parent, String name, byte[] data) {
            if (tree.node(parent) == null && parents.add(parent)) {
                create(parent, null);
            }
            create(parent + "/" + name, data);
        }

        /** Changes a node that changes nobody's rights, unless somebody else has done it since. */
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
