package io.latchkey.server.config;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A requested configuration change. */
public interface ConfigWrite {
    /** @throws ConfigWriteException if the change is not possible in the current state */
    WritePlan plan(ConfigTree center);

    /** Returns whether planning may be too slow for an event loop. */
    default boolean isExpensive() {
        return false;
    }

    /** Runs {@link #plan} on a worker thread. The future completes on the calling context. */
    default Future<WritePlan> planInBackground(Vertx vertx, ConfigTree center) {
        return vertx.executeBlocking(() -> plan(center), false);
    }

    /** Restores the value of an earlier version. */
    record Rollback(ConfigKey key, int version, WriteCondition condition) implements ConfigWrite {
        @Override
        public WritePlan plan(ConfigTree center) {
            KeyChange stored = center.revision(key, version);
            if (stored == null) {
                center.requireNamespace(key.namespace());
                throw new ConfigWriteException(
                        ConfigFailureReason.NO_SUCH_VERSION,
                        "version " + version + " of key '" + key.key()
                                + "' does not exist or is no longer retained; see the key's history for the available versions");
            }
            byte[] value = stored.value();
            if (value == null) {
                throw new ConfigWriteException(
                        ConfigFailureReason.VERSION_HAS_NO_VALUE,
                        "version " + version + " of key '" + key.key()
                                + "' is a deletion and has no value; choose another version, or delete the key");
            }
            return new KeyWrite(key, value, condition).plan(center);
        }
    }

    /** Creates a namespace. */
    record CreateNamespace(String name, boolean mustBeNew) implements ConfigWrite {
        @Override
        public WritePlan plan(ConfigTree center) {
            if (center.hasNamespace(name)) {
                if (mustBeNew) {
                    throw new ConfigWriteException(
                            ConfigFailureReason.NAMESPACE_EXISTS, "namespace '" + name + "' already exists");
                }
                return new WritePlan(List.of());
            }
            List<Request> ops = new ArrayList<>();
            if (center.tree().node(ConfigKey.ROOT) == null) {
                ops.add(new Request.Create(ConfigKey.ROOT, null, Acl.OPEN, CreateMode.PERSISTENT));
            }
            ops.add(new Request.Create(ConfigKey.namespacePath(name), null, Acl.OPEN, CreateMode.PERSISTENT));
            return new WritePlan(ops);
        }
    }

    /**
     * Deletes a namespace that has no keys, including its empty folders. If the folders do not fit in one transaction,
     * only some are deleted; repeat until the namespace is gone.
     */
    record DeleteNamespace(String name) implements ConfigWrite {
        private static final int BATCH_PATH_BYTES = 200_000;

        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public WritePlan plan(ConfigTree center) {
            center.requireNamespace(name);
            Deque<String> paths = new ArrayDeque<>();
            collect(center.tree().node(ConfigKey.namespacePath(name)), ConfigKey.namespacePath(name), paths);
            List<Request> ops = new ArrayList<>();
            for (int bytes = 0; bytes < BATCH_PATH_BYTES && !paths.isEmpty(); ) {
                String path = paths.removeFirst();
                bytes += path.length() + ReleaseWrite.BYTES_OF_KEY / 10;
                ops.add(new Request.Delete(path, Request.ANY_VERSION));
            }
            return new WritePlan(ops);
        }

        /** Returns whether this is the last plan, which deletes the namespace itself. */
        boolean isFinal(WritePlan plan) {
            return plan.requests().contains(new Request.Delete(ConfigKey.namespacePath(name), Request.ANY_VERSION));
        }

        /** Collects paths so that children come before their parents. */
        private void collect(@Nullable ZNode node, String path, Deque<String> paths) {
            if (node == null) {
                return;
            }
            paths.addFirst(path);
            for (String child : node.childNames()) {
                String below = path + "/" + child;
                ZNode childNode = node.child(child);
                if (childNode != null && childNode.data() != null) {
                    ConfigKey key = ConfigKey.fromPath(below);
                    throw new ConfigWriteException(
                            ConfigFailureReason.NAMESPACE_NOT_EMPTY,
                            "namespace '" + name + "' is not empty (it contains key '"
                                    + (key == null ? child : key.key()) + "'); delete its keys first");
                }
                collect(childNode, below, paths);
            }
        }
    }
}
