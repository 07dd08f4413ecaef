package io.latchkey.server.security.authz;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The layout and JSON encoding of users, roles and tokens in the tree. Unknown fields are ignored, because a cluster
 * may run mixed releases.
 */
public final class AccessStore {
    /** The version of this znode changes with every change under it. */
    public static final String ROOT = ReservedPath.ACCESS;

    /** Returns whether the path is unreadable for all clients, regardless of identity. */
    public static boolean isSecret(String path) {
        return path.equals(ROOT) || path.startsWith(ROOT + "/");
    }

    public static final String USERS = ROOT + "/users";
    public static final String ROLES = ROOT + "/roles";
    /** The parent of all tokens, used by applications and by {@code latchkey login}. */
    public static final String TOKENS = ROOT + "/tokens";
    /** The parent of all browser sessions. */
    public static final String SESSIONS = ROOT + "/sessions";

    /** Returns whether authentication or authorization depends on the znode. */
    public static boolean isPolicyPath(String path) {
        return path.equals(ROOT)
                || Stream.of(USERS, ROLES, TOKENS, SESSIONS, OidcAccounts.PATH)
                        .anyMatch(parent -> ZPath.isAtOrBelow(path, parent));
    }

    private static final String RULES = "rules";
    /** The field for election rules. */
    private static final String CANDIDATES = "candidates";

    // Znodes are immutable and shared between versions of the tree. Caching by their identity therefore parses each
    // record once, and builds each policy once for all threads.
    private static final Cache<ZNode, User> PARSED_USERS = byIdentity().build();
    private static final Cache<ZNode, Role> PARSED_ROLES = byIdentity().build();
    private static final Cache<ZNode, Token> PARSED_TOKENS = byIdentity().build();
    private static final Cache<ZNode, Long> LAST_ROLE_CHANGE = byIdentity().build();
    private static final Cache<ZNode, AccessPolicy> POLICIES =
            byIdentity().maximumSize(4).build();

    private @Nullable ZNode root;
    private List<ZNode> sources = List.of();
    private AccessPolicy policy = AccessPolicy.OPEN;

    /** Returns the policy in the tree, reparsing it only when it has changed. Not thread-safe. */
    public AccessPolicy of(DataTree tree) {
        ZNode now = tree.node(ROOT);
        if (now != root) { // More than the policy changes under that znode.
            root = now;
            List<ZNode> before = sources;
            sources = sources(tree);
            policy = sources.equals(before) ? policy : read(tree);
        }
        return policy;
    }

    /** Returns the znodes that the policy is read from. Successive trees share unchanged znodes. */
    private static List<ZNode> sources(DataTree tree) {
        return Stream.of(USERS, ROLES, TOKENS, OidcAccounts.PATH)
                .map(tree::node)
                .filter(Objects::nonNull)
                .toList();
    }

    public static AccessPolicy read(DataTree tree) {
        ZNode root = tree.node(ROOT);
        return root == null ? AccessPolicy.OPEN : POLICIES.get(root, key -> build(tree));
    }

    private static AccessPolicy build(DataTree tree) {
        Map<String, User> users = all(tree, USERS, PARSED_USERS, AccessStore::user);
        OidcAccounts.attachAccounts(tree, users);
        return new AccessPolicy(
                users,
                all(tree, ROLES, PARSED_ROLES, AccessStore::role),
                all(tree, TOKENS, PARSED_TOKENS, AccessStore::token));
    }

    private static Caffeine<Object, Object> byIdentity() {
        return Caffeine.newBuilder().weakKeys().executor(Runnable::run);
    }

    private static <T> Map<String, T> all(
            DataTree tree, String path, Cache<ZNode, T> parsed, BiFunction<String, JsonObject, T> reader) {
        Map<String, T> all = new HashMap<>();
        ZNode parent = tree.node(path);
        if (parent != null) {
            for (String name : parent.childNames()) {
                ZNode node = parent.child(name);
                if (node != null && node.data() != null) {
                    all.put(name, parsed.get(node, key -> reader.apply(name, Objects.requireNonNull(json(key)))));
                }
            }
        }
        return all;
    }

    /** Returns the znode's data as JSON, or null if it has none. */
    public static @Nullable JsonObject json(@Nullable ZNode node) {
        byte[] data = node == null ? null : node.data();
        return data == null ? null : new JsonObject(Buffer.buffer(data));
    }

    /**
     * Returns how many times the user was written, or 0 if it does not exist. Changes use this as their expected
     * version.
     */
    public static int versionOfUser(DataTree tree, String name) {
        return version(tree, USERS, name);
    }

    /** Returns how many times the role was written, or 0 if it does not exist or is an unmodified built-in role. */
    public static int versionOfRole(DataTree tree, String name) {
        return version(tree, ROLES, name);
    }

    /** Returns the zxid of the last change that may have altered the rules of an identity, or 0. */
    public static long rulesChangedAt(DataTree tree, Identity identity) {
        ZNode roles = tree.node(ROLES);
        ZNode user = identity.kind() == Identity.IdentityType.USER ? tree.node(USERS + "/" + identity.name()) : null;
        return Math.max(
                roles == null ? 0 : LAST_ROLE_CHANGE.get(roles, AccessStore::lastChildChange),
                user == null ? 0 : user.mzxid());
    }

    private static long lastChildChange(ZNode parent) {
        return parent.childNames().stream()
                .map(parent::child)
                .filter(Objects::nonNull)
                .mapToLong(ZNode::mzxid)
                .reduce(parent.pzxid(), Math::max);
    }

    private static int version(DataTree tree, String parent, String name) {
        ZNode node = tree.node(parent + "/" + name);
        return node == null ? 0 : node.stat().version() + 1;
    }

    private static User user(String name, JsonObject json) {
        return new User(
                name,
                json.getString("password"),
                saslSecret(json),
                texts(json, "roles"),
                json.getBoolean("disabled", false),
                json.getInteger("signedOut", 0),
                null);
    }

    /** The second hash is stored in a separate field. */
    private static @Nullable String saslSecret(JsonObject json) {
        String narrow = json.getString("saslNarrow");
        return narrow == null ? json.getString("sasl") : json.getString("sasl") + " " + narrow;
    }

    private static Role role(String name, JsonObject json) {
        return new Role(
                name,
                Stream.of(RULES, CANDIDATES)
                        .flatMap(field -> texts(json, field).stream())
                        .flatMap(AccessStore::rule)
                        .toList());
    }

    /** Parses a rule. A rule from a later release grants nothing. */
    private static Stream<Permission> rule(String text) {
        try {
            return Stream.of(Permission.parse(text));
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }

    private static Token token(String id, JsonObject json) {
        String madeBy = json.getString("madeBy", "");
        return new Token(
                id,
                json.getString("name", ""),
                json.getString("user", ""),
                json.getString("hash", ""),
                texts(json, "roles"),
                madeBy,
                json.getString("source", sourceIn(madeBy)),
                json.getLong("madeMs", 0L),
                json.getLong("expiresMs", 0L),
                json.getBoolean("ended", false),
                json.getLong("rotatedMs", 0L),
                json.getJsonArray("previous", new JsonArray()).stream()
                        .map(JsonObject.class::cast)
                        .map(secret -> new PreviousSecret(
                                secret.getLong("version"), secret.getString("hash"), secret.getLong("untilMs")))
                        .toList());
    }

    /** Derives the token's source from its creator, which is all that earlier releases record. */
    private static String sourceIn(String madeBy) {
        String token = Identity.token("").toString();
        return madeBy.startsWith(token) ? madeBy.substring(token.length()) : "";
    }

    static List<String> texts(JsonObject json, String field) {
        return json.getJsonArray(field, new JsonArray()).stream()
                .map(String::valueOf)
                .toList();
    }

    public static byte[] encode(User user) {
        String[] secret = user.saslSecret() == null ? null : user.saslSecret().split(" ", 2);
        return bytes(new JsonObject()
                .put("password", user.password())
                .put("sasl", secret == null ? null : secret[0])
                .put("saslNarrow", secret == null || secret.length == 1 ? null : secret[1])
                .put("roles", new JsonArray(user.roles()))
                .put("disabled", user.disabled())
                .put("signedOut", user.signedOut()));
    }

    public static byte[] encode(Role role) {
        return bytes(new JsonObject().put(RULES, rules(role, false)).put(CANDIDATES, rules(role, true)));
    }

    private static JsonArray rules(Role role, boolean forCandidates) {
        return new JsonArray(role.rules().stream()
                .filter(rule -> rule.isElectionRule() == forCandidates)
                .map(Permission::toString)
                .toList());
    }

    public static byte[] encode(Token token) {
        JsonObject json = new JsonObject()
                .put("name", token.name())
                .put("user", token.user())
                .put("hash", token.hash())
                .put("roles", new JsonArray(token.roles()))
                .put("madeBy", token.madeBy())
                .put("source", token.source())
                .put("madeMs", token.madeMs())
                .put("expiresMs", token.expiresMs())
                .put("ended", token.ended());
        if (token.rotatedMs() != 0) {
            JsonArray previous = new JsonArray();
            token.previous()
                    .forEach(secret -> previous.add(new JsonObject()
                            .put("version", secret.version())
                            .put("hash", secret.hash())
                            .put("untilMs", secret.untilMs())));
            json.put("rotatedMs", token.rotatedMs()).put("previous", previous);
        }
        return bytes(json);
    }

    public static byte[] encode(LoginSession session) {
        return bytes(new JsonObject()
                .put("user", session.user())
                .put("password", session.passwordMark())
                .put("untilMs", session.untilMs())
                .put("idles", session.idles()));
    }

    /**
     * Returns the parent znode of browser sessions, or null if there has been none. It changes whenever a session
     * starts or ends.
     */
    public static @Nullable ZNode sessions(DataTree tree) {
        return tree.node(ROOT) == null ? null : tree.node(SESSIONS);
    }

    /**
     * Authenticates a browser session secret. Returns null if the session has ended or was invalidated by a password
     * change.
     */
    public static @Nullable Authentication authenticateSession(DataTree tree, String secret, AccessPolicy policy) {
        String name = TokenFormat.hash(secret);
        LoginSession session = authenticateSession(tree.node(SESSIONS + "/" + name));
        return session != null && hasSession(tree, name, policy)
                ? new Authentication(Identity.user(session.user()), Authentication.CredentialType.SESSION, name)
                : null;
    }

    /** Returns whether a valid session with this name exists. */
    static boolean hasSession(DataTree tree, String name, AccessPolicy policy) {
        LoginSession session = authenticateSession(tree.node(SESSIONS + "/" + name));
        User user = session == null ? null : policy.user(session.user());
        return session != null && user != null && !user.disabled() && session.isOf(user);
    }

    private static @Nullable LoginSession authenticateSession(@Nullable ZNode node) {
        JsonObject json = json(node);
        return json == null
                ? null
                : new LoginSession(
                        json.getString("user", ""),
                        json.getString("password", ""),
                        json.getLong("untilMs", 0L),
                        json.getBoolean("idles", false));
    }

    /**
     * Returns the request that marks a session as used, resetting its idle timeout, or null if there is no such
     * session.
     */
    public static @Nullable Request touchSession(DataTree tree, String name) {
        ZNode node = tree.node(SESSIONS + "/" + name);
        return node == null ? null : new Request.SetData(SESSIONS + "/" + name, node.data(), Request.ANY_VERSION);
    }

    /** Returns a batch of expired sessions. */
    public static List<String> expiredSessions(DataTree tree, long nowMs, long idleMs, int max) {
        return sessionPaths(tree)
                .filter(path -> isExpired(tree.node(path), nowMs, idleMs))
                .limit(max)
                .toList();
    }

    /** Returns the user of the session at the path, or null if there is none. */
    public static @Nullable String userOfSession(DataTree tree, String path) {
        LoginSession session = path.startsWith(SESSIONS + "/") ? authenticateSession(tree.node(path)) : null;
        return session == null ? null : session.user();
    }

    public static List<String> sessionsOf(DataTree tree, String user) {
        return sessionPaths(tree)
                .filter(path -> user.equals(userOfSession(tree, path)))
                .toList();
    }

    private static Stream<String> sessionPaths(DataTree tree) {
        ZNode parent = tree.node(SESSIONS);
        Collection<String> names = parent == null ? List.of() : parent.childNames();
        return names.stream().map(name -> SESSIONS + "/" + name);
    }

    private static boolean isExpired(@Nullable ZNode node, long nowMs, long idleMs) {
        LoginSession session = authenticateSession(node);
        return node != null
                && session != null
                && (nowMs >= session.untilMs()
                        || (idleMs > 0 && session.idles() && nowMs - node.stat().mtime() >= idleMs));
    }

    public static byte[] bytes(JsonObject json) {
        return json.toBuffer().getBytes();
    }
}
