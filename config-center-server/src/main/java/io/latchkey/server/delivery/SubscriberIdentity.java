package io.latchkey.server.delivery;

import io.latchkey.protocol.Sha256;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyAcls;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.ReadScope;
import io.latchkey.server.security.authz.ReadScopeCache;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.Visibility;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated identity of a subscriber. Unlike its instance name, the subscriber cannot choose it.
 *
 * @param principal null until the subscriber is authenticated
 * @param clientPortCaller the IDs that ACLs are checked against, or null for a subscriber over HTTP
 */
public record SubscriberIdentity(
        @Nullable Identity principal, @Nullable Caller clientPortCaller) {
    public static final SubscriberIdentity UNKNOWN = new SubscriberIdentity(null, null);

    public static SubscriberIdentity overHttp(Identity identity) {
        return new SubscriberIdentity(identity, null);
    }

    public static SubscriberIdentity onClientPort(Caller caller) {
        return new SubscriberIdentity(ClientPortAuthorizer.identity(caller), caller);
    }

    /** Returns the name as in audit records, or an empty string if the subscriber is not known to be authenticated. */
    public String name() {
        return principal == null || principal.equals(Identity.ANYBODY) || principal.equals(Identity.NOBODY)
                ? ""
                : principal.id();
    }

    /** Derives a client ID from the one that the client chose, so that it cannot take over another identity's record. */
    public long clientId(long chosen) {
        return name().isEmpty()
                ? chosen
                : ByteBuffer.wrap(Sha256.of(name() + "\n" + chosen)).getLong();
    }

    /** Returns whether the roles of this identity allow it to read anything at or under a znode. */
    boolean mayReadUnder(AccessPolicy policy, String path) {
        if (clientPortCaller != null) {
            return new ReadScopeCache().scope(policy, clientPortCaller).of(path) != Visibility.NOTHING;
        }
        return principal == null || policy.allowsAnyUnder(principal, Action.READ, Resource.path(path));
    }

    /** Returns a test of whether this identity may read a key of the namespace. */
    Predicate<String> readableKeys(DataTree tree, AccessPolicy policy, String namespace) {
        Identity identity = principal;
        Caller caller = clientPortCaller;
        if (identity == null) {
            return key -> true;
        } else if (caller == null) {
            KeyAcls acls = new KeyAcls(tree, Caller.UNKNOWN);
            return key -> policy.decide(identity, Action.READ, Resource.key(namespace, key))
                            .allowed()
                    && acls.mayRead(new ConfigKey(namespace, key));
        }
        ReadScope scope = new ReadScopeCache().scope(policy, caller);
        return name -> {
            ConfigKey key = new ConfigKey(namespace, name);
            ZNode node = tree.node(key.path());
            // For a deleted key, the history determines who may read it.
            ZNode known = node == null || node.data() == null ? tree.node(key.historyPath()) : node;
            return scope.of(key.path()) == Visibility.ALL
                    && (known == null || AccessRules.allows(known.acl(), Acl.READ, caller));
        };
    }
}
