package io.latchkey.server.config;

import io.latchkey.server.config.ConfigWriteException.Reason;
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
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A requested configuration change. */
public interface ConfigWrite {
    /** @throws ConfigWriteException if the change is not possible in the current state */
    Plan plan(ConfigTree center);

    /** Returns whether planning may be too slow for an event loop. */
    default boolean isExpensive() {
        return false;
    }

    /** Runs {@link #plan} on a worker thread. The future completes on the calling context. */
    default Future<Plan> planInBackground(Vertx vertx, ConfigTree center) {
        return vertx.executeBlocking(() -> plan(center), false);
    }

    /**
     * The requests of a change, to be submitted as one transaction; empty if there is nothing to do. They also check
     * every precondition of the plan, so the change is applied exactly as planned or not at all.
     *
     * @param mark the release metadata for the leader, or null
     * @param indirectValues new values stored outside their keys, such as drafts
     */
    record Plan(List<Request> requests, @Nullable ReleaseMetadata mark, Map<ConfigKey, byte[]> indirectValues) {
        public Plan(List<Request> requests) {
            this(requests, null);
        }

        Plan(List<Request> requests, @Nullable ReleaseMetadata mark) {
            this(requests, mark, Map.of());
        }

        /** Returns this plan with additional requests. */
        public Plan withRequests(List<Request> more) {
            return new Plan(Stream.concat(requests.stream(), more.stream()).toList(), mark, indirectValues);
        }
    }

    /** Restores the value of an earlier version. */
    record Rollback(ConfigKey key, int version, Condition condition) implements ConfigWrite {
        @Override
        public Plan plan(ConfigTree center) {
            KeyChange stored = center.revision(key, version);
            if (stored == null) {
                center.requireNamespace(key.namespace());
                throw new ConfigWriteException(
                        Reason.NO_SUCH_VERSION,
                        "version " + version + " of key '" + key.key()
                                + "' does not exist or is no longer retained; see the key's history for the available versions");
            }
            byte[] value = stored.value();
            if (value == null) {
                throw new ConfigWriteException(
                        Reason.VERSION_HAS_NO_VALUE,
                        "version " + version + " of key '" + key.key()
                                + "' is a deletion and has no value; choose another version, or delete the key");
            }
            return new KeyWrite(key, value, condition).plan(center);
        }
    }

    /** Creates a namespace. */
    record CreateNamespace(String name, boolean mustBeNew) implements ConfigWrite {
        @Override
        public Plan plan(ConfigTree center) {
            if (center.hasNamespace(name)) {
                if (mustBeNew) {
                    throw new ConfigWriteException(Reason.NAMESPACE_EXISTS, "namespace '" + name + "' already exists");
                }
                return new Plan(List.of());
            }
            List<Request> ops = new ArrayList<>();
            if (center.tree().node(ConfigKey.ROOT) == null) {
                ops.add(new Request.Create(ConfigKey.ROOT, null, Acl.OPEN, CreateMode.PERSISTENT));
            }
            ops.add(new Request.Create(ConfigKey.namespacePath(name), null, Acl.OPEN, CreateMode.PERSISTENT));
            return new Plan(ops);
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
        public Plan plan(ConfigTree center) {
            center.requireNamespace(name);
            Deque<String> paths = new ArrayDeque<>();
            collect(center.tree().node(ConfigKey.namespacePath(name)), ConfigKey.namespacePath(name), paths);
            List<Request> ops = new ArrayList<>();
            for (int bytes = 0; bytes < BATCH_PATH_BYTES && !paths.isEmpty(); ) {
                String path = paths.removeFirst();
                bytes += path.length() + ReleaseWrite.BYTES_OF_KEY / 10;
                ops.add(new Request.Delete(path, Request.ANY_VERSION));
            }
            return new Plan(ops);
        }

        /** Returns whether this is the last plan, which deletes the namespace itself. */
        boolean isFinal(Plan plan) {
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
                            Reason.NAMESPACE_NOT_EMPTY,
                            "namespace '" + name + "' is not empty (it contains key '"
                                    + (key == null ? child : key.key()) + "'); delete its keys first");
                }
                collect(childNode, below, paths);
            }
        }
    }

    /**
     * A precondition for changing a key.
     *
     * @param versions the versions that {@link ConditionType#VERSION} accepts, otherwise empty
     */
    public record Condition(ConditionType kind, Set<Integer> versions) {
        public static final Condition NONE = new Condition(ConditionType.NONE, Set.of());
        public static final Condition ABSENT = new Condition(ConditionType.ABSENT, Set.of());
        public static final Condition PRESENT = new Condition(ConditionType.PRESENT, Set.of());

        /** The type of condition. */
        public enum ConditionType {
            /** There is no condition. */
            NONE,
            /** The key must not exist. */
            ABSENT,
            /** The key must exist, in any version. */
            PRESENT,
            /** The key must exist in one of the given versions. */
            VERSION
        }

        public Condition {
            versions = Set.copyOf(versions);
        }

        /** The key must exist in this version. */
        public static Condition version(int version) {
            return anyOf(Set.of(version));
        }

        /** The key must exist in one of these versions. */
        public static Condition anyOf(Set<Integer> versions) {
            return new Condition(ConditionType.VERSION, versions);
        }

        /** Describes the expected state for an error message. */
        String expected() {
            return switch (kind) {
                case NONE -> "no condition was set";
                case ABSENT -> "the request requires that it does not exist";
                case PRESENT -> "the request requires that it exists";
                case VERSION ->
                    versions.isEmpty()
                            ? "the request requires an invalid version"
                            : "the request requires version "
                                    + versions.stream()
                                            .sorted()
                                            .map(String::valueOf)
                                            .collect(Collectors.joining(" or "));
            };
        }

        /** @param present the current entry, or null if the key does not exist */
        public boolean holds(ConfigTree.@Nullable Entry present) {
            return switch (kind) {
                case NONE -> true;
                case ABSENT -> present == null;
                case PRESENT -> present != null;
                case VERSION ->
                    present != null && versions.contains(present.newest().version());
            };
        }
    }
}
