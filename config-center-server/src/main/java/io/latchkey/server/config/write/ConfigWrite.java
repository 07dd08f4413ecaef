package io.latchkey.server.config.write;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.release.ReleaseMetadata;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a configuration change does to one namespace. A write only plans; the pipeline that submits it applies
 * permissions, review and validation.
 */
public interface ConfigWrite {
    String namespace();

    /**
     * Returns the keys that the caller must be allowed to write. They are checked before planning, whose errors could
     * reveal their state.
     */
    Collection<String> keys(ConfigTree config);

    /** Returns the keys whose names and values are in the request. Errors may repeat these without read permission. */
    default Collection<String> suppliedKeys() {
        return List.of();
    }

    /**
     * @param by includes an override only if the namespace requires review
     * @throws ConfigWriteException if the change is not possible in the current state
     */
    WritePlan plan(ConfigTree config, Provenance by);

    /** Returns requests that precede the plan in its transaction. {@link #plan} receives the tree that they leave. */
    default List<Request> prerequisites(ConfigTree config, Provenance by) {
        return List.of();
    }

    /** Returns how this write replaces the namespace as a whole, or null if it does not. */
    default @Nullable NamespaceReset reset(ConfigTree config) {
        return null;
    }

    /** Returns whether planning may be too slow for an event loop. */
    default boolean isExpensive() {
        return false;
    }

    /** Restores the value of an earlier version. */
    record Rollback(ConfigKey key, int version, WriteCondition condition) implements ConfigWrite {
        @Override
        public String namespace() {
            return key.namespace();
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            return List.of(key.key());
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            KeyChange stored = config.revision(key, version);
            if (stored == null) {
                config.requireNamespace(key.namespace());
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
            return new WritePlan(
                    new KeyWrite(key, value, condition).plan(config, by).requests(),
                    ReleaseMetadata.rollback(0, ReleaseMetadata.ANY));
        }
    }

    /** Creates a namespace. */
    record CreateNamespace(String name, boolean mustBeNew) implements ConfigWrite {
        @Override
        public String namespace() {
            return name;
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            return List.of();
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            if (config.hasNamespace(name)) {
                if (mustBeNew) {
                    throw new ConfigWriteException(
                            ConfigFailureReason.NAMESPACE_EXISTS, "namespace '" + name + "' already exists");
                }
                return new WritePlan(List.of());
            }
            List<Request> ops = new ArrayList<>();
            if (config.tree().node(ConfigKey.ROOT) == null) {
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
        public String namespace() {
            return name;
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
        public NamespaceReset reset(ConfigTree config) {
            return NamespaceReset.DELETED;
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            config.requireNamespace(name);
            Deque<String> paths = new ArrayDeque<>();
            collect(config.tree().node(ConfigKey.namespacePath(name)), ConfigKey.namespacePath(name), paths);
            List<Request> ops = new ArrayList<>();
            for (int bytes = 0; bytes < BATCH_PATH_BYTES && !paths.isEmpty(); ) {
                String path = paths.removeFirst();
                bytes += path.length() + ReleaseWrite.BYTES_OF_KEY / 10;
                ops.add(new Request.Delete(path, Request.ANY_VERSION));
            }
            return new WritePlan(ops);
        }

        /** Returns whether this is the last plan, which deletes the namespace itself. */
        public boolean isFinal(WritePlan plan) {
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
                            KeyedMessage.of("namespace '" + name + "' is not empty (it contains ")
                                    .key(key == null ? child : key.key())
                                    .text("); delete its keys first"));
                }
                collect(childNode, below, paths);
            }
        }
    }
}
