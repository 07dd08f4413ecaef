package io.latchkey.server.security.account;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.PreviousSecret;
import io.latchkey.server.security.authz.Token;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** When any server last saw each previous secret of a rotated token, in a request or on an open connection. */
public final class PreviousSecretUses {
    /** A secret is in use for this long after its last recorded use. */
    static final long IN_USE_MS = 15_000;

    /** Limits the writes for a secret that is in continuous use. */
    private static final long PRECISION_MS = 5_000;

    /** The time that servers need to report after a rotation. Until then, the previous secret counts as in use. */
    private static final long FIRST_REPORT_MS = 2_000;

    private static final String PATH = AccessStore.ROOT + "/previous-secret-uses";

    private final @Nullable ZNode node;
    private final JsonObject stored;

    private PreviousSecretUses(@Nullable ZNode node) {
        this.node = node;
        this.stored = Objects.requireNonNullElseGet(AccessStore.json(node), JsonObject::new);
    }

    public static PreviousSecretUses readFrom(DataTree tree) {
        return new PreviousSecretUses(tree.node(PATH));
    }

    /** Returns the last recorded use of any previous secret that is still valid, or 0 if there is none. */
    public long lastUsedMs(Token token) {
        return keys(token).mapToLong(key -> stored.getLong(key, 0L)).max().orElse(0);
    }

    /** Returns the last recorded use of one previous secret, or 0 if there is none. */
    long lastUsedMs(Token token, PreviousSecret secret) {
        return stored.getLong(key(token.id(), secret.version()), 0L);
    }

    public boolean isInUse(Token token, long nowMs) {
        return !token.previous().isEmpty()
                && (nowMs - lastUsedMs(token) < IN_USE_MS || nowMs - token.rotatedMs() < FIRST_REPORT_MS);
    }

    /** Returns the request that adds the uses and drops expired secrets, or null if the stored times are close enough. */
    @Nullable
    Request update(Map<Authentication, Long> uses, AccessPolicy policy) {
        Map<String, Long> times = new TreeMap<>();
        uses.forEach((token, usedMs) -> times.put(key(token.detail(), token.secretVersion()), usedMs));
        if (times.entrySet().stream()
                .allMatch(use -> use.getValue() - stored.getLong(use.getKey(), 0L) < PRECISION_MS)) {
            return null;
        }
        policy.tokens().stream()
                .flatMap(PreviousSecretUses::keys)
                .filter(stored::containsKey)
                .forEach(key -> times.merge(key, stored.getLong(key), Math::max));
        JsonObject json = new JsonObject();
        times.entrySet().stream()
                .limit(TokenUsageTracker.TOKENS_MAX)
                .forEach(use -> json.put(use.getKey(), use.getValue()));
        return node == null
                ? new Request.Create(PATH, AccessStore.bytes(json), AccessChange.SERVER_ONLY, CreateMode.PERSISTENT)
                : new Request.SetData(PATH, AccessStore.bytes(json), node.version());
    }

    private static Stream<String> keys(Token token) {
        return token.previous().stream().map(secret -> key(token.id(), secret.version()));
    }

    private static String key(String tokenId, long secretVersion) {
        return tokenId + "." + secretVersion;
    }
}
