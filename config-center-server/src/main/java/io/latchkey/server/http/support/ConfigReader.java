package io.latchkey.server.http.support;

import io.latchkey.server.audit.ReadAuditor;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyAcls;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.format.ValidationIssue;
import io.latchkey.server.config.search.KeySearch;
import io.latchkey.server.delivery.ChangeSet;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.ProtectedKeys;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.ReadScope;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.Visibility;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes, audits and returns configuration values for one caller. Routes and adapters obtain values in no other
 * way. Methods that return one value throw a {@link ProblemException} if the caller may not read its key. Thread-safe.
 */
public final class ConfigReader {
    private final ReadAuditor auditor;
    private final DataTree tree;
    private final AuthenticatedCaller caller;

    ConfigReader(ReadAuditor auditor, DataTree tree, AuthenticatedCaller caller) {
        this.auditor = auditor;
        this.tree = tree;
        this.caller = caller.at(tree);
    }

    private void audit(Resource target, boolean allowed) {
        auditor.recordRead(tree, target, allowed, caller::attribution);
    }

    /** Audits a read that was denied before it reached a value. */
    public void recordDenial(Resource target) {
        audit(target, false);
    }

    /** Audits a read that the caller's roles deny, and returns its error. */
    public ProblemException deny(Resource target) {
        recordDenial(target);
        return ProblemException.lacksPermission(
                new Permission(Action.READ, target),
                caller.decide(Action.READ, target).reason());
    }

    /** Authorizes and audits a read of the key, whether or not it exists. */
    public void require(ConfigKey key) {
        require(key.namespace(), key.key());
    }

    private void require(String namespace, String key) {
        require(namespace, key, caller.canReadKey(namespace, key));
    }

    private void require(String namespace, String key, boolean allowed) {
        Resource target = Resource.key(namespace, key);
        audit(target, allowed);
        if (!allowed) {
            throw caller.isAllowed(Action.READ, target)
                    ? protectedByAcl(new ConfigKey(namespace, key).path())
                    : ProblemException.notAllowed("permission denied for '" + namespace + "/" + key + "'");
        }
    }

    private static ProblemException protectedByAcl(String path) {
        return ProblemException.notAllowed(
                "permission denied: znode '" + path + "' is protected by an ACL; " + AclOverride.ADVICE);
    }

    public byte[] value(ConfigKeyEntry entry) {
        value(versionOf(entry));
        return entry.value();
    }

    /** An entry may be from an earlier point in time. */
    private static KeyChange versionOf(ConfigKeyEntry entry) {
        return new KeyChange(entry.key(), entry.newest(), entry.value());
    }

    /** Returns the value of a version, or null if it is a deletion. */
    public byte @Nullable [] value(KeyChange change) {
        require(change.key().namespace(), change.key().key(), caller.canReadVersion(change));
        return change.value();
    }

    /** Returns the value of a draft, or null if it is a deletion. */
    public byte @Nullable [] value(Draft draft) {
        require(draft.key());
        return draft.value();
    }

    /** Returns a gray or scheduled value, or null if it is a deletion. */
    public byte @Nullable [] value(GrayRelease.Item item) {
        require(item.key());
        return item.value();
    }

    /** Returns the published value, or null if the key does not exist. */
    public byte @Nullable [] published(ConfigKey key) {
        require(key);
        ConfigKeyEntry entry = new ConfigTree(tree).get(key);
        return entry == null ? null : entry.value();
    }

    /** Returns what an instance has reported about a key, which may quote its value. */
    public String quote(String namespace, String key, String report) {
        require(namespace, key);
        return report;
    }

    public String excerpt(KeySearch.Match match) {
        require(match.entry().key());
        return match.text();
    }

    /**
     * Returns the data of a znode, or null if it has none or is not fully visible.
     *
     * @param scope the read scope of the caller
     * @throws ProblemException if an ACL denies the read
     */
    public byte @Nullable [] data(ReadScope scope, String path, ZNode node) {
        Resource target = Resource.path(path);
        if (caller.isHiddenByAcl(path) || ProtectedKeys.hidesCopyAt(path, caller.acls())) {
            audit(target, false);
            throw protectedByAcl(path);
        }
        byte[] data = scope.of(path) == Visibility.ALL ? node.data() : null;
        if (data != null) {
            audit(target, true);
        }
        return data;
    }

    /** Starts a read of many keys, which is audited as one read of the namespace. */
    public Bulk bulk(String namespace) {
        Resource target = Resource.namespace(namespace);
        boolean all = caller.canReadAllKeys(namespace);
        boolean some = all || caller.canReadAnyUnder(target);
        audit(target, some);
        return new Bulk(namespace, all);
    }

    /** Returns the changes that the caller may read. Returns the same list if that is all of them. */
    public List<KeyChange> readable(String namespace, List<KeyChange> changes) {
        Predicate<KeyChange> allowed = caller.isAllowed(Action.READ, Resource.namespace(namespace))
                ? caller.acls()::mayRead
                : caller::canReadVersion;
        List<KeyChange> readable = changes.stream().filter(allowed).toList();
        return readable.size() == changes.size() ? changes : readable;
    }

    /**
     * Audits and encodes pushed changes. All subscribers that receive the same changes share the result.
     *
     * @param changes must have passed {@link #readable}
     */
    public <T> T encode(String namespace, ChangeSet changes, Encoding<T> encoding) {
        audit(Resource.namespace(namespace), true);
        return changes.encode(encoding.shared);
    }

    /** Returns what the caller may learn from errors and warnings, given the keys whose values it supplied. */
    public Diagnostics diagnostics(String namespace, Collection<String> suppliedKeys) {
        // Set.copyOf takes quadratic time for names with similar hash codes.
        return new Diagnostics(namespace, new HashSet<>(suppliedKeys));
    }

    /** Returns the value of a change, or null if it is a deletion. */
    public interface Values {
        byte @Nullable [] of(KeyChange change);
    }

    /** An encoding of pushed changes. Keep it in a constant, because results are cached by its identity. */
    public static final class Encoding<T> {
        private final Function<ChangeSet, T> shared;

        public Encoding(BiFunction<ChangeSet, Values, T> encoder) {
            this.shared = changes -> encoder.apply(changes, KeyChange::value);
        }
    }

    /** An audited read of one namespace. */
    public final class Bulk {
        private final String namespace;
        private final boolean all;
        private final KeyAcls acls = caller.acls();

        private Bulk(String namespace, boolean all) {
            this.namespace = namespace;
            this.all = all;
        }

        public boolean canReadAll() {
            return all;
        }

        public boolean canReadAny() {
            return all || caller.canReadAnyUnder(Resource.namespace(namespace));
        }

        private boolean canRead(String key) {
            return all || caller.canReadKey(namespace, key);
        }

        /** Fails if only an ACL hides the key, which would otherwise appear not to exist. */
        public void requireUnprotected(String name) {
            ConfigKey key = new ConfigKey(namespace, name);
            if (!canRead(name)
                    && caller.isAllowed(Action.READ, Resource.key(namespace, name))
                    && new ConfigTree(tree).has(key)) {
                require(key);
            }
        }

        /** Like {@link #requireUnprotected(String)}, for all matching keys. Must not run on an event loop. */
        public void requireUnprotected(Predicate<String> requested) {
            if (acls.restricts(namespace)) {
                KeyIndex.all(new ConfigTree(tree), namespace).stream()
                        .filter(requested)
                        .forEach(this::requireUnprotected);
            }
        }

        private void authorize(ConfigKey key) {
            if (!key.namespace().equals(namespace) || !canRead(key.key())) {
                require(key);
            }
        }

        public byte[] value(ConfigKeyEntry entry) {
            value(versionOf(entry));
            return entry.value();
        }

        /** Returns the value of a version, or null if it is a deletion. */
        public byte @Nullable [] value(KeyChange change) {
            authorize(change.key());
            return acls.mayRead(change) ? change.value() : ConfigReader.this.value(change);
        }

        /** Returns the gray or else the published value, or null if the key is absent or unreadable. */
        public byte @Nullable [] delivered(String key, Map<String, KeyChange> gray) {
            KeyChange change = gray.get(key);
            ZNode node = tree.node(new ConfigKey(namespace, key).path());
            byte[] value = change != null ? change.value() : node == null ? null : node.data();
            return canRead(key) ? value : null;
        }

        /** Returns all readable values, with gray values instead of the published ones. */
        public SortedMap<String, byte[]> delivered(Map<String, KeyChange> gray) {
            SortedMap<String, byte[]> values = new TreeMap<>();
            ZNode node = new ConfigTree(tree).namespaceNode(namespace);
            if (node != null) {
                collect("", node, values);
            }
            gray.forEach((key, change) -> values.compute(key, (same, published) -> change.value()));
            if (!all) {
                values.keySet().removeIf(key -> !canRead(key));
            }
            return values;
        }

        private static void collect(String prefix, ZNode node, SortedMap<String, byte[]> values) {
            for (String name : node.childNames()) {
                ZNode child = node.child(name);
                if (child != null) {
                    byte[] value = child.data();
                    if (value != null) {
                        values.put(prefix + name, value);
                    }
                    collect(prefix + name + "/", child, values);
                }
            }
        }
    }

    /** Renders errors and warnings without the keys that the caller neither supplied nor may read. */
    public final class Diagnostics {
        private final String namespace;
        private final Set<String> supplied;
        private final Predicate<String> visible;

        private Diagnostics(String namespace, Set<String> supplied) {
            this.namespace = namespace;
            this.supplied = supplied;
            this.visible = key -> supplied.contains(key) || caller.canReadKey(namespace, key);
        }

        public String render(KeyedMessage message) {
            return message.render(visible);
        }

        public ConfigWriteException render(ConfigWriteException rejection) {
            ConfigWriteException rendered = rejection.revealing(visible);
            auditQuotes(rendered.findings());
            return rendered;
        }

        public List<ValidationIssue> filter(List<ValidationIssue> findings) {
            List<ValidationIssue> shown =
                    findings.stream().filter(each -> visible.test(each.key())).toList();
            auditQuotes(shown);
            return shown;
        }

        /** A finding can quote a stored value. */
        private void auditQuotes(List<ValidationIssue> findings) {
            findings.stream()
                    .filter(each -> !supplied.contains(each.key()))
                    .forEach(each -> audit(Resource.key(namespace, each.key()), true));
        }
    }
}
