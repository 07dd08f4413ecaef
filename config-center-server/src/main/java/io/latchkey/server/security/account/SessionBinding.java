package io.latchkey.server.security.account;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Token;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a session or lease has authenticated with, stored in an ephemeral znode of that session.
 *
 * <p>No server renews a session whose binding is revoked. The session is not closed, because its client may be
 * partitioned and relies on its locks until the timeout. It expires instead, or earlier if the client confirms the loss.
 *
 * @param ended whether the leader has made the revocation permanent; see {@link SessionReaper}
 * @param confirmed whether the client has authenticated since it last resumed the session
 * @param version the version of the znode
 */
public record SessionBinding(
        long sessionId, List<Authentication> credentials, boolean ended, boolean confirmed, int version) {
    /** Keeps the znode small enough to be written at the data limit. */
    public static final int CREDENTIALS_MAX = 8;

    private static final String NAME_PREFIX =
            ReservedPath.SESSION_BINDING_PREFIX.substring(AccessStore.ROOT.length() + 1);

    private static final int CACHED_BYTES_MAX = 128 << 10;

    /** The sessions of one application store identical bytes, which a failover reads several times per session. */
    private static final Cache<ByteBuffer, JsonObject> PARSED = Caffeine.newBuilder()
            .maximumWeight(CACHED_BYTES_MAX)
            .weigher((ByteBuffer data, JsonObject json) -> data.capacity())
            .executor(Runnable::run)
            .build();

    public SessionBinding {
        credentials = List.copyOf(credentials);
    }

    public static String path(long sessionId) {
        return ReservedPath.SESSION_BINDING_PREFIX + HexFormat.of().toHexDigits(sessionId);
    }

    /** Returns whether an open session has a binding, without decoding it. */
    public static boolean exists(DataTree tree, AccessPolicy policy, long sessionId) {
        return !policy.isOpen() && tree.node(path(sessionId)) != null;
    }

    /** Returns the session's binding, or null if it has none or authentication is disabled. */
    public static @Nullable SessionBinding of(DataTree tree, AccessPolicy policy, long sessionId) {
        ZNode node = policy.isOpen() ? null : tree.node(path(sessionId));
        Session session = node == null ? null : tree.session(sessionId);
        if (node == null || session == null) {
            return null;
        }
        JsonObject json = PARSED.get(
                ByteBuffer.wrap(Objects.requireNonNull(node.data())),
                data -> Objects.requireNonNull(AccessStore.json(node)));
        JsonArray stored = json.getJsonArray("credentials");
        List<Authentication> credentials = new ArrayList<>();
        for (int i = 0; i < stored.size(); i++) {
            credentials.add(decode(stored.getJsonObject(i), policy, node.stat().mtime()));
        }
        return new SessionBinding(
                sessionId,
                credentials,
                json.getBoolean("ended"),
                node.stat().mzxid() > session.attachment(),
                node.version());
    }

    /** Returns the IDs of all bound sessions. */
    static List<Long> sessionIds(DataTree tree) {
        ZNode root = tree.node(AccessStore.ROOT);
        Collection<String> names = root == null ? List.of() : root.childNames();
        return names.stream()
                .filter(name -> name.startsWith(NAME_PREFIX))
                .map(name -> HexFormat.fromHexDigitsToLong(name.substring(NAME_PREFIX.length())))
                .toList();
    }

    /** Returns the session's ephemeral znodes without its binding, which clients must not see. */
    public static Collection<String> clientEphemerals(DataTree tree, long sessionId) {
        Collection<String> all = tree.ephemerals(sessionId);
        String own = path(sessionId);
        return tree.node(own) == null
                ? all
                : all.stream().filter(path -> !path.equals(own)).toList();
    }

    /** Returns the size of {@link #clientEphemerals}. */
    public static int clientEphemeralCount(DataTree tree, long sessionId) {
        int all = tree.ephemeralCount(sessionId);
        return all == 0 || tree.node(path(sessionId)) == null ? all : all - 1;
    }

    /** Returns whether the session has a binding that is revoked. */
    public static boolean isRevoked(DataTree tree, AccessPolicy policy, long sessionId) {
        SessionBinding binding = of(tree, policy, sessionId);
        return binding != null && binding.isRevoked(tree, policy);
    }

    /** Returns whether the session has ended or any of its credentials is invalid. */
    public boolean isRevoked(DataTree tree, AccessPolicy policy) {
        return ended || credentials.stream().anyMatch(one -> one.invalidReason(tree, policy) != null);
    }

    /** Returns whether this user or token may use the session. */
    public boolean belongsTo(Identity identity) {
        return credentials.stream().anyMatch(one -> one.identity().equals(identity));
    }

    /** Returns the submission that binds an unbound session. */
    public static Submission create(long sessionId, long attachment, Collection<Authentication> credentials) {
        Request create = new Request.Create(
                path(sessionId), encode(credentials, false), AccessChange.SERVER_ONLY, CreateMode.EPHEMERAL);
        return new Submission(sessionId, attachment, Caller.SERVER, null, create);
    }

    /** Returns the stored credentials and the given ones, with only the newest secret of each token. */
    public Set<Authentication> credentialsWith(Collection<Authentication> more) {
        Set<Authentication> all = new LinkedHashSet<>(credentials);
        all.addAll(more);
        List.copyOf(all).forEach(one -> all.removeIf(one::supersedes));
        return all;
    }

    /** Returns the newer secret of the same token that the session has presented, or null. */
    public @Nullable Authentication successorOf(Authentication credential) {
        return credentials.stream()
                .filter(one -> one.supersedes(credential))
                .findFirst()
                .orElse(null);
    }

    /** Counts the sessions and leases that depend on a previous secret, by token ID. Must not run on an event loop. */
    public static Map<String, Long> countOnPreviousSecrets(DataTree tree, AccessPolicy policy) {
        if (policy.tokens().stream().allMatch(token -> token.previous().isEmpty())) {
            return Map.of();
        }
        return sessionIds(tree).stream()
                .map(id -> of(tree, policy, id))
                .filter(Objects::nonNull)
                .filter(binding -> !binding.ended())
                .flatMap(binding -> binding.credentials().stream())
                .filter(credential -> credential.isPreviousSecret(policy))
                .collect(Collectors.groupingBy(Authentication::detail, Collectors.counting()));
    }

    /** Returns the submission that confirms the session's current connection and adds its credentials. */
    public Submission confirm(long attachment, Collection<Authentication> presented) {
        Request write = new Request.SetData(path(sessionId), encode(credentialsWith(presented), ended), version);
        return new Submission(sessionId, attachment, Caller.SERVER, null, write);
    }

    /** Returns the submission that ends the session permanently. It has no session ID, which would renew the session. */
    Submission end() {
        return Submission.ofServer(new Request.SetData(path(sessionId), encode(credentials, true), version));
    }

    private static byte[] encode(Collection<Authentication> credentials, boolean ended) {
        JsonArray all = new JsonArray();
        for (Authentication one : credentials) {
            JsonObject json = new JsonObject()
                    .put("kind", one.identity().kind().name())
                    .put("name", one.identity().name())
                    .put("type", one.credentialType().name())
                    .put("detail", one.detail());
            all.add(
                    one.credentialType() == Authentication.CredentialType.TOKEN
                            ? json.put("secretVersion", one.secretVersion())
                            : json);
        }
        return AccessStore.bytes(new JsonObject().put("credentials", all).put("ended", ended));
    }

    private static Authentication decode(JsonObject json, AccessPolicy policy, long writtenMs) {
        String detail = json.getString("detail");
        Long version = json.getLong("secretVersion");
        return new Authentication(
                new Identity(Identity.IdentityType.valueOf(json.getString("kind")), json.getString("name")),
                Authentication.CredentialType.valueOf(json.getString("type")),
                detail,
                version == null ? versionAt(policy.token(detail), writtenMs) : version);
    }

    /** A server that was rolled back records no version, and accepts only the secret that is current at the time. */
    private static long versionAt(@Nullable Token token, long timeMs) {
        return token == null
                ? 0
                : token.secretVersions()
                        .filter(version -> version <= timeMs)
                        .max()
                        .orElse(0);
    }
}
