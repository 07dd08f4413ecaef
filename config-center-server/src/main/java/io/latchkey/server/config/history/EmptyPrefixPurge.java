package io.latchkey.server.config.history;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.release.ReleaseMetadata;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;

/**
 * Deletes the empty prefixes that ZooKeeper clients and earlier releases have left in a namespace. One plan is one
 * transaction, so the caller repeats it until it plans nothing.
 */
public record EmptyPrefixPurge(String namespace) implements ConfigWrite {
    private static final int BATCH_PATH_CHARS = 100_000;

    /** Returns the memory that a purge would free. Must not run on an event loop. */
    public long bytes(DataTree tree) {
        LongAdder bytes = new LongAdder();
        visit(
                tree,
                Long.MAX_VALUE,
                (path, node) -> bytes.add(DataTree.memoryBytes(path.length(), ZPath.name(path), node)));
        return bytes.sum();
    }

    @Override
    public Collection<String> keys(ConfigTree config) {
        return List.of();
    }

    @Override
    public boolean isExpensive() {
        return true;
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        List<Request> requests = new ArrayList<>();
        visit(config.tree(), BATCH_PATH_CHARS, (path, node) -> requests.add(new Request.Delete(path, node.version())));
        // A prefix that is concurrently replaced by a key has the same znode version, but that creates a release.
        return new WritePlan(requests, ReleaseMetadata.after(ReleaseStore.newest(config.tree(), namespace)));
    }

    /** Visits the empty prefixes, children first. Iterative, because a path can have thousands of levels. */
    private void visit(DataTree tree, long pathCharsMax, BiConsumer<String, ZNode> visitor) {
        String top = ConfigKey.namespacePath(namespace);
        ZNode root = tree.node(top);
        Deque<Level> levels = new ArrayDeque<>(root == null ? List.of() : List.of(new Level(top, root)));
        long chars = 0;
        while (!levels.isEmpty() && chars < pathCharsMax) {
            Level level = levels.element();
            if (level.names.hasNext()) {
                String name = level.names.next();
                levels.push(new Level(level.path + "/" + name, Objects.requireNonNull(level.node.child(name))));
                continue;
            }
            levels.pop();
            if (level.emptyChildren == level.node.childCount()
                    && EmptyPrefixRule.isPlainPrefix(tree, level.path, level.node)) {
                visitor.accept(level.path, level.node);
                chars += level.path.length();
                levels.element().emptyChildren++;
            }
        }
    }

    private static final class Level {
        private final String path;
        private final ZNode node;
        private final Iterator<String> names;
        private int emptyChildren;

        Level(String path, ZNode node) {
            this.path = path;
            this.node = node.passing();
            this.names = this.node.childNames().iterator();
        }
    }
}
