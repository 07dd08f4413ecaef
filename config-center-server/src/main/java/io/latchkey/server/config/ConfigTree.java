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

/** A read-only view of the configuration in one tree. Thread-safe. */
public record ConfigTree(DataTree tree) {
    /** World-readable, and writable only by the server. */
    public static final List<Acl> WORLD_READS = List.of(new Acl(Acl.READ, Id.ANYONE));

    /** Returns the sorted namespace names. */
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

    /** Returns null if the znode does not exist or is a folder. */
    public @Nullable ConfigKeyEntry get(ConfigKey key) {
        ZNode node = tree.node(key.path());
        if (node == null || node.data() == null) {
            return null;
        }
        Revision newest = newest(key);
        return new ConfigKeyEntry(
                key, node.data(), newest == null || !newest.hasValue() ? syntheticRevision(node) : newest);
    }

    /** @throws ConfigWriteException if the namespace does not exist */
    public void requireNamespace(String namespace) {
        if (!hasNamespace(namespace)) {
            throw new ConfigWriteException(
                    ConfigFailureReason.NO_NAMESPACE,
                    "namespace '" + namespace
                            + "' not found; choose an existing namespace, or create it by publishing a key");
        }
    }

    /** Returns a request that creates a world-readable znode that only the server may write. */
    public static Request createInternalNode(String path, byte @Nullable [] data) {
        return new Request.Create(path, data, WORLD_READS, CreateMode.PERSISTENT);
    }

    /** Returns requests that create the missing folders, like {@link #createInternalNode}. */
    public List<Request> createInternalFolders(String... paths) {
        return Arrays.stream(paths)
                .filter(path -> tree.node(path) == null)
                .map(path -> createInternalNode(path, null))
                .toList();
    }

    /** Returns the key's readers according to the ACL of its znode, or of the nearest existing ancestor. */
    public List<Acl> readers(ConfigKey key) {
        ZNode node = Objects.requireNonNull(tree.node("/"));
        for (String name : key.path().substring(1).split("/", -1)) {
            ZNode child = node.child(name);
            if (child == null) {
                break;
            }
            node = child;
        }
        return readers(node.acl());
    }

    /** Returns the ACL for revisions: readable by the value's readers and writable only by the server. */
    public static List<Acl> readers(List<Acl> ofValue) {
        return ofValue.stream()
                .filter(entry -> (entry.perms() & Acl.READ) != 0)
                .map(entry -> new Acl(Acl.READ, entry.id()))
                .toList();
    }

    /** Returns whether the key exists. */
    public boolean has(ConfigKey key) {
        ZNode node = tree.node(key.path());
        return node != null && node.data() != null;
    }

    /** Synthesizes a revision from the znode's metadata, for a value written by a server that kept no history. */
    public static Revision syntheticRevision(ZNode node) {
        Stat stat = node.stat();
        return new Revision(0, ChangeType.PUT, "", "", stat.mtime(), stat.mzxid(), 0);
    }

    /** Returns the latest revision, which may be a deletion, or null if there has been none. */
    public @Nullable Revision newest(ConfigKey key) {
        ZNode history = tree.node(key.historyPath());
        return history == null || history.data() == null ? null : Revision.decode(history.data());
    }

    /** Returns the version of the latest revision, or 0 if there has been none. */
    public int version(ConfigKey key) {
        ZNode history = tree.node(key.historyPath());
        return history == null ? 0 : HistoryLayout.versionOf(history);
    }

    /** Returns the version of the live value, or 0 if there is none or it was not recorded. */
    public int liveVersion(ConfigKey key) {
        ConfigKeyEntry live = get(key);
        return live == null ? 0 : live.newest().version();
    }

    /**
     * Returns how many times a znode under {@code /latchkey} was written, which is its user-visible version, or 0 if it
     * does not exist.
     */
    public int writeCount(String path) {
        ZNode node = tree.node(path);
        return node == null ? 0 : node.stat().version() + 1;
    }

    /**
     * Rejects a change to a znode that was modified since its author read it.
     *
     * @param seen the value of {@link #writeCount} at that time, or a negative number for any
     * @param what a description of the znode, for the error message
     */
    public void requireVersion(String path, int seen, String what) {
        int now = writeCount(path);
        if (seen >= 0 && seen != now) {
            throw new ConfigWriteException(
                    ConfigFailureReason.CHANGED_SINCE,
                    "concurrent update of " + what + " (now version " + now
                            + "); nothing was changed. Review the current state and retry");
        }
    }

    /** Returns the retained revisions, newest first. */
    public List<Revision> history(ConfigKey key) {
        ZNode history = tree.node(key.historyPath());
        if (history == null) {
            return List.of();
        }
        List<Revision> revisions = new ArrayList<>(history.childCount());
        int newest = HistoryLayout.versionOf(history);
        for (int version = newest; version >= HistoryLayout.oldest(newest, history.childCount()); version--) {
            ZNode node = history.child(Integer.toString(version));
            if (node != null && node.data() != null) {
                revisions.add(Revision.decode(node.data()));
            }
        }
        return Collections.unmodifiableList(revisions);
    }

    /**
     * Returns the deleted keys that still have a history, most recently deleted first. Omits keys whose names are too
     * long to be recovered from the history.
     */
    public List<KeyChange> deleted(String namespace) {
        ZNode histories = tree.node(ConfigKey.historyPath(namespace));
        if (histories == null) {
            return List.of();
        }
        List<KeyChange> deleted = new ArrayList<>();
        for (String name : HistoryLayout.deletedHistories(tree, namespace)) {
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

    /** Returns the oldest retained version, which exceeds {@link #version} if there is none. */
    public int oldestVersion(ConfigKey key) {
        ZNode history = tree.node(key.historyPath());
        return history == null ? 1 : HistoryLayout.oldest(HistoryLayout.versionOf(history), history.childCount());
    }

    /** Returns the zxid up to which deletions may be missing from the namespace's history, or 0 if it is complete. */
    public long prunedUpTo(String namespace) {
        return KeyChangeIndex.prunedUpTo(this, namespace);
    }

    /** Returns a revision without its value, or null if it never existed or is no longer retained. */
    public @Nullable Revision revisionMetadata(ConfigKey key, int version) {
        ZNode node = tree.node(key.revisionPath(version));
        return node == null || node.data() == null ? null : Revision.decode(node.data());
    }

    /** Returns a revision with its value, or null if it never existed or is no longer retained. */
    public @Nullable KeyChange revision(ConfigKey key, int version) {
        ZNode node = tree.node(key.revisionPath(version));
        if (node == null || node.data() == null) {
            return null;
        }
        Revision revision = Revision.decode(node.data());
        return new KeyChange(key, revision, revision.hasValue() ? JsonHeaderCodec.value(node.data()) : null);
    }

    /** Returns the direct children, or an empty stream if the znode does not exist. */
    public static Stream<ZNode> children(@Nullable ZNode above) {
        return above == null
                ? Stream.empty()
                : above.childNames().stream().map(above::child).filter(Objects::nonNull);
    }
}
