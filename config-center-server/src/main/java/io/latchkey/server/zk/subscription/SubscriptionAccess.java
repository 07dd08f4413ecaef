package io.latchkey.server.zk.subscription;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.GrayOverlay;
import io.latchkey.server.delivery.HeldKeys;
import io.latchkey.server.delivery.SubscriptionCursor;
import io.latchkey.server.delivery.Withheld;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.Visibility;
import io.latchkey.server.zk.authz.ClientReadFilter;
import io.latchkey.server.zk.codec.ClientRequest;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What one subscription on the client port may read, and which of its client's keys are in doubt. Confined to the event
 * loop.
 */
final class SubscriptionAccess {
    /** Shared, because all clients of a failed server reconnect at the same time. */
    private static final Cache<ZNode, Boolean> USES_ACLS = Caffeine.newBuilder()
            .weakKeys()
            .maximumSize(1_000)
            .executor(Runnable::run)
            .build();

    private final ConfigSubscriber subscriber;
    private final GrayOverlay overlay;
    private final String path;
    private ClientReadFilter filter;
    private long rulesZxid;
    /** The keys that the client has named. */
    private HeldKeys named;
    /** A sample of the keys that were hidden after the client had received them. */
    private HeldKeys hidden = HeldKeys.NONE;
    /** Adds the keys that new roles have hidden. That scans the namespace, so it waits for the subscription's turn. */
    private final List<Runnable> scans = new ArrayList<>(0);

    /** Whether the client has the values that it may currently read. */
    private boolean delivered;

    SubscriptionAccess(
            ConfigSubscriber subscriber,
            GrayOverlay overlay,
            ClientRequest.Subscribe request,
            ClientReadFilter filter,
            DataTree tree) {
        this.subscriber = subscriber;
        this.overlay = overlay;
        this.path = request.path();
        this.filter = filter;
        this.rulesZxid = rulesZxid(tree, filter);
        this.named = HeldKeys.of(request.heldKeys());
        this.delivered = request.held() >= 0;
    }

    private static long rulesZxid(DataTree tree, ClientReadFilter filter) {
        return AccessStore.rulesChangedAt(tree, ClientPortAuthorizer.identity(filter.caller()));
    }

    /** Returns whether an ACL hides, or may have hidden, a znode of the subtree. Must not run on an event loop. */
    static boolean usesAcls(ZNode root) {
        return USES_ACLS.get(
                root,
                same -> anyMatch(
                        "",
                        root,
                        (path, node) -> node.aversion() > 0
                                || !ConfigTree.readers(node.acl()).containsAll(ConfigTree.WORLD_READS)));
    }

    private static boolean anyMatch(String path, ZNode root, BiPredicate<String, ZNode> matches) {
        Deque<Map.Entry<String, ZNode>> todo = new ArrayDeque<>(List.of(Map.entry(path, root)));
        while (!todo.isEmpty()) {
            Map.Entry<String, ZNode> parent = todo.removeLast();
            for (String name : parent.getValue().childNames()) {
                ZNode child = parent.getValue().child(name);
                String childPath = parent.getKey() + "/" + name;
                if (child != null && matches.test(childPath, child)) {
                    return true;
                } else if (child != null && child.childCount() > 0) {
                    todo.add(Map.entry(childPath, child));
                }
            }
        }
        return matches.test(path, root);
    }

    /** Returns what the client's roles allow it to see of the subscribed path. */
    Visibility visibility() {
        return filter.scope().of(path);
    }

    /** Returns a text that changes with the keys that the client's roles allow; see {@link SubscriptionCursor#scopeOf}. */
    String permissions() {
        return visibility() == Visibility.ALL
                ? ""
                : "\n" + visibility() + " " + rulesZxid + " "
                        + ClientPortAuthorizer.identity(filter.caller()).id();
    }

    private boolean mayRead(String znode, @Nullable ZNode node) {
        return filter.seesAll(znode) && filter.allows(node, Acl.READ);
    }

    boolean mayRead(ConfigKey key, DataTree tree) {
        return mayRead(filter, key, tree);
    }

    /** For a deleted key, the history determines who may read it. */
    private static boolean mayRead(ClientReadFilter filter, ConfigKey key, DataTree tree) {
        ZNode node = tree.node(key.path());
        ZNode known = node == null || node.data() == null ? tree.node(key.historyPath()) : node;
        return filter.seesAll(key.path()) && filter.allows(known, Acl.READ);
    }

    private ConfigKey key(String name) {
        return new ConfigKey(subscriber.namespace(), name);
    }

    /** Adopts the client's current permissions. Returns whether it may now read other keys. */
    boolean update(ClientReadFilter now, DataTree tree) {
        ClientReadFilter before = filter;
        long rulesBefore = rulesZxid;
        filter = now;
        rulesZxid = rulesZxid(tree, now);
        if (now.caller().equals(before.caller())
                && visibility() == before.scope().of(path)
                && (visibility() != Visibility.WAY || rulesZxid == rulesBefore)) {
            return false;
        }
        if (delivered) {
            scans.add(() -> hide(overlay.heldKeys(
                    tree,
                    name -> subscriber.subscribesTo(name)
                            && mayRead(before, key(name), tree)
                            && !mayRead(now, key(name), tree))));
        }
        return true;
    }

    /** Returns whether a new ACL hides or reveals one of the subscribed keys. */
    boolean aclChanged(ConfigKey key, DataTree before, DataTree after) {
        if (!subscriber.subscribesTo(key.key()) || mayRead(key, before) == mayRead(key, after)) {
            return false;
        }
        if (!mayRead(key, after) && !overlay.isDeleted(key.key())) {
            hide(HeldKeys.of(List.of(key.key())));
        }
        return true;
    }

    private void hide(HeldKeys keys) {
        hidden = hidden.and(keys).sample();
    }

    /** Returns why a snapshot of this tree must be withheld. If the result is null, the caller must send it. */
    @Nullable
    Withheld check(DataTree tree) {
        scans.forEach(Runnable::run);
        scans.clear();
        HeldKeys held = named.and(hidden);
        boolean readsNothing = visibility() == Visibility.NOTHING
                || (!delivered && held.names().isEmpty() && aclsHideAllKeys(tree));
        Withheld reason = readsNothing
                ? Withheld.DENIED
                : held.check(tree, subscriber.namespace(), name -> mayRead(key(name), tree));
        delivered = reason == null;
        if (delivered) {
            hidden = HeldKeys.NONE;
            named = HeldKeys.NONE;
        }
        return reason;
    }

    private boolean aclsHideAllKeys(DataTree tree) {
        ZNode root = tree.node(path);
        return root != null
                && !anyMatch(path, root, (znode, node) -> isKey(znode, node) && mayRead(znode, node))
                && anyMatch(path, root, (znode, node) -> isKey(znode, node) && filter.seesAll(znode));
    }

    private static boolean isKey(String znode, ZNode node) {
        return node.data() != null && ConfigKey.fromPath(znode) != null;
    }
}
