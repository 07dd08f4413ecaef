package io.latchkey.server.audit;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Token;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Names the tokens in audit records. The leader stores the names, because a record outlives its tokens. An instance
 * supplies those that a record lacks, because an earlier release wrote it, or because it was written after the
 * revocation. Not thread-safe, and must not run on an event loop.
 */
public final class TokenNames {
    private static final String ACTOR_NAME = "whoName";
    private static final String TARGET_NAME = "targetName";

    private final DataTree tree;
    private final AccessPolicy policy;
    private @Nullable Map<String, String> recorded;

    public TokenNames(DataTree tree, AccessPolicy policy) {
        this.tree = tree;
        this.policy = policy;
    }

    /** Adds the names of the record's tokens that exist in the policy, unless the record has them. */
    static void addTo(JsonObject fields, AccessPolicy policy) {
        addTo(fields, identity -> {
            Token token = policy.token(Identity.parse(identity).name());
            return token == null ? null : token.name();
        });
    }

    private static void addTo(JsonObject fields, Function<String, @Nullable String> names) {
        add(fields, "who", ACTOR_NAME, names);
        add(fields, "target", TARGET_NAME, names);
    }

    private static void add(JsonObject fields, String idField, String field, Function<String, @Nullable String> names) {
        if (!fields.containsKey(field)
                && fields.getValue(idField) instanceof String identity
                && Identity.parse(identity).kind() == Identity.IdentityType.TOKEN) {
            String name = names.apply(identity);
            if (name != null) {
                fields.put(field, name);
            }
        }
    }

    /** Returns a copy of the record with all names that are still known. */
    public AuditRecord complete(AuditRecord record) {
        JsonObject fields = record.storedFields().copy();
        addTo(fields, policy);
        addTo(fields, identity -> recorded().get(identity));
        return new AuditRecord(record.timeMs(), record.zxid(), record.number(), fields);
    }

    /** Returns whether a token with this name is the record's actor. */
    public boolean isActor(String name, AuditRecord record) {
        return name.equals(complete(record).storedFields().getValue(ACTOR_NAME));
    }

    /** The record of a revocation has the name of its token. */
    private Map<String, String> recorded() {
        if (recorded == null) {
            recorded = new HashMap<>();
            for (AuditRecord record :
                    AuditTrail.newest(tree, one -> one.storedFields().containsKey(TARGET_NAME), Integer.MAX_VALUE)) {
                recorded.put(record.target(), record.storedFields().getString(TARGET_NAME));
            }
        }
        return recorded;
    }
}
