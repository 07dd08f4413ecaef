package io.latchkey.server.config;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The configuration center as one tree holds it. Only reads, so any thread may use it. */
public record ConfigTree(DataTree tree) {
    /** Everybody reads; nobody but the server writes. */
    static final List<Acl> WORLD_READS = List.of(new Acl(Acl.READ, Id.ANYONE));

    /**
     * A key that has a value.
     *
     * @param newest the revision that set it
     */
    public record Entry(ConfigKey key, byte[] value, Revision newest) {}

    /** Names, sorted. */
    public List<String> namespaces() {
        ZNode root = tree.node(ConfigKey.ROOT);
        return root == null ? List.of() : root.childNames().stream().sorted().toList();
    }

    public boolean hasNamespace(String namespace) {
        return namespaceNode(namespace) != null;
    }

    public @Nullable ZNode namespaceNode(String namespace) {
        return tree.node(ConfigKey.namespacePath(namespace));
    }

    /** Null if there is no such key: no node, or a folder. */
    public @Nullable Entry get(ConfigKey key) {
        ZNode node = tree.node(key.path());
        if (node == null || node.data() == null) {
            return null;
        }
        Revision newest = newest(key);
        return new Entry(key, node.data(), newest == null || !newest.hasValue() ? unrecorded(node) : newest);
    }

    /** @throws ConfigWriteException if there is none of that name */
    public void requireNamespace(String namespace) {
        if (!hasNamespace(namespace)) {
            throw new ConfigWriteException(
                    ConfigWriteException.Why.NO_NAMESPACE,
                    "namespace '" + namespace
                            + "' not found; choose an existing namespace, or create it by publishing a key");
        }
    }

    /** Makes a node that everybody may read, and that the server alone writes. */
    public static Request ownNode(String path, byte @Nullable [] data) {
        return new Request.Create(path, data, WORLD_READS, CreateMode.PERSISTENT);
    }

    /** Makes those of these folders that are not there, as {@link #ownNode} does. */
    public List<Request> ownFolders(String... paths) {
        return Arrays.stream(paths)
                .filter(path -> tree.node(path) == null)
                .map(path -> ownNode(path, null))
                .toList();
    }

    /** Who may read the key by the ACL of its node, or of the nearest one above if there is none. */
    public List<Acl> readers(ConfigKey key) {
        String path = key.path();
        ZNode node = tree.node(path);
        while (node == null) {
            path = path.substring(0, path.lastIndexOf('/'));
            node = tree.node(path);
        }
        return readers(node.acl());
    }

    /** The ACL of revisions: who may read a value may read its revisions, and only the server writes them. */
    static List<Acl> readers(List<Acl> ofValue) {
        return ofValue.stream()
                .filter(entry -> (entry.perms() & Acl.READ) != 0)
                .map(entry -> new Acl(Acl.READ, entry.id()))
                .toList();
    }

    /** Whether there is such a key. */
    public boolean has(ConfigKey key) {
        ZNode node = tree.node(key.path());
        return node != null && node.data() != null;
    }

    /**
     * For a value that has no revision, because it comes from a server that kept none: the revision is made from what
     * the znode tells.
     */
    static Revision unrecorded(ZNode node) {
        Stat stat = node.stat();
        return new Revision(0, Revision.Kind.PUT, "", "", stat.mtime(), stat.mzxid(), 0);
    }

    /** The newest revision, which may be a deletion; null if there never was one. */
    public @Nullable Revision newest(ConfigKey key) {
        ZNode history = tree.node(key.historyPath());
        return history == null || history.data() == null ? null : Revision.decode(history.data());
    }

    /** The version of the newest revision, 0 if there never was one. */
    public int version(ConfigKey key) {
        ZNode history = tree.node(key.historyPath());
        return history == null ? 0 : HistoryUpdate.versionOf(history);
    }

    /** The version of the value that is live; 0 if there is none, or none that was recorded. */
    public int liveVersion(ConfigKey key) {
        Entry live = get(key);
        return live == null ? 0 : live.newest().version();
    }

    /** How often a node below {@code /latchkey} was set, as its version for people: 0 if there is none. */
    public int changes(String path) {
        ZNode node = tree.node(path);
        return node == null ? 0 : node.stat().version() + 1;
    }

    /**
     * Refuses a change of something that somebody else has changed since its author looked at it.
     *
     * @param seen what {@link #changes} was then; less than 0 if he does not say it
     * @param what is changed, for people
     */
    public void requireSeen(String path, int seen, String what) {
        int now = changes(path);
        if (seen >= 0 && seen != now) {
            throw new ConfigWriteException(
                    ConfigWriteException.Why.CHANGED_SINCE,
                    "concurrent update of " + what + " (now version " + now
                            + "); nothing was changed. Review the current state and retry");
        }
    }

    /** The revisions that are kept, the newest first; empty if there never was one. */
    public List<Revision> history(ConfigKey key) {
        ZNode history = tree.node(key.historyPath());
        if (history == null) {
            return List.of();
        }
        List<Revision> revisions = new ArrayList<>(history.childCount());
        int newest = HistoryUpdate.versionOf(history);
        for (int version = newest; version >= HistoryUpdate.oldest(newest, history.childCount()); version--) {
            ZNode node = history.child(Integer.toString(version));
            if (node != null && node.data() != null) {
                revisions.add(Revision.decode(node.data()));
            }
        }
        return Collections.unmodifiableList(revisions);
    }

    /**
     * The keys that are deleted and still have a history, the one that was deleted last first. Those whose history does
     * not tell their name, since it is too long, are left out.
     */
    public List<KeyChange> deleted(String namespace) {
        ZNode histories = tree.node(ConfigKey.historyPath(namespace));
        if (histories == null) {
            return List.of();
        }
        List<KeyChange> deleted = new ArrayList<>();
        for (String name : histories.childNames()) {
            ZNode history = histories.child(name);
            String key = HistoryKeyEncoder.keyOf(name);
            if (key == null || history == null || history.data() == null) {
                continue;
            }
            Revision newest = Revision.decode(history.data());
            if (!newest.hasValue()) {
                deleted.add(new KeyChange(new ConfigKey(namespace, key), newest, null));
            }
        }
        deleted.sort(
                Comparator.comparingLong((KeyChange gone) -> gone.revision().zxid())
                        .reversed()
                        .thenComparing(gone -> gone.key().key()));
        return Collections.unmodifiableList(deleted);
    }

    /** The oldest version that is kept; above {@link #version} if there is none. */
    public int oldestVersion(ConfigKey key) {
        ZNode history = tree.node(key.historyPath());
        return history == null ? 1 : HistoryUpdate.oldest(HistoryUpdate.versionOf(history), history.childCount());
    }

    /**
     * Up to this zxid, keys may have been deleted that the history of the namespace no longer tells of; 0 if it tells
     * of all.
     */
    public long forgottenUpTo(String namespace) {
        return KeyChangeIndex.forgottenUpTo(this, namespace);
    }

    /** One revision without its value; null if it never existed or is no longer kept. */
    public @Nullable Revision revisionAlone(ConfigKey key, int version) {
        ZNode node = tree.node(key.revisionPath(version));
        return node == null || node.data() == null ? null : Revision.decode(node.data());
    }

    /** One revision with the value that it set; null if it never existed or is no longer kept. */
    public @Nullable KeyChange revision(ConfigKey key, int version) {
        ZNode node = tree.node(key.revisionPath(version));
        if (node == null || node.data() == null) {
            return null;
        }
        Revision revision = Revision.decode(node.data());
        return new KeyChange(key, revision, revision.hasValue() ? JsonHeaderCodec.value(node.data()) : null);
    }

    /** The nodes right below one; none if there is no such node. */
    public static Stream<ZNode> children(@Nullable ZNode above) {
        return above == null
                ? Stream.empty()
                : above.childNames().stream().map(above::child).filter(Objects::nonNull);
    }
}
