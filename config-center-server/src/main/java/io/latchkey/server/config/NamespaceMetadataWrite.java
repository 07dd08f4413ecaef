package io.latchkey.server.config;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes that affect a namespace's metadata: its settings, drafts and gray releases. When the namespace is deleted, its
 * metadata is archived and not served, until it is restored or replaced by that of a later deleted namespace with the
 * same name.
 */
public sealed interface NamespaceMetadataWrite extends ConfigWrite {
    /** The archive of deleted namespaces' metadata. Only the server writes it. */
    String ROOT = ReservedPath.REMOVED_NAMESPACES;

    /** The parent of each namespace's gray releases. Its folders are kept, so that their numbering continues. */
    String GRAY = ReservedPath.GRAY_RELEASES;

    /** The field of a gray release's record that names the rollout that controls it. */
    String ROLLOUT_FIELD = "rollout";

    List<String> KINDS = List.of(NamespaceSettings.ROOT, DraftStore.ROOT, GRAY);

    private static String archivePath(String namespace) {
        return ROOT + "/" + namespace;
    }

    private static String name(String kind) {
        return kind.substring(kind.lastIndexOf('/') + 1);
    }

    /** Collects requests that move znodes, up to the size of one transaction. */
    final class MoveBatch {
        private static final int BYTES_OF_ZNODE = 300;

        private final List<Request> steps;
        private long bytes;

        private MoveBatch(List<Request> steps) {
            this.steps = steps;
        }

        private void copy(ZNode node, String to) {
            steps.add(new Request.Create(to, node.data(), node.acl(), CreateMode.PERSISTENT));
            bytes += BYTES_OF_ZNODE + 3L * to.length() + node.dataLength();
            if (bytes > ReleaseWrite.BYTES_MAX) {
                throw new ConfigWriteException(
                        ConfigFailureReason.TOO_LARGE,
                        "the drafts and gray releases of the namespace exceed the size of one transaction; discard or"
                                + " publish some of them first");
            }
            copyBelow(node, to);
        }

        private void copyBelow(ZNode node, String to) {
            for (String name : node.childNames()) {
                ZNode child = node.child(name);
                if (child != null && !isOfRollout(child, to)) {
                    copy(child, to + "/" + name);
                }
            }
        }

        /** A rollout ends with its namespace. Restoring its gray release would deliver values that nothing controls. */
        private static boolean isOfRollout(ZNode node, String parent) {
            byte[] data = node.data();
            return data != null
                    && parent.startsWith(ROOT + "/")
                    && ZPath.depth(parent) == 4
                    && ZPath.name(parent).equals(name(GRAY))
                    && JsonHeaderCodec.header(data).containsKey(ROLLOUT_FIELD);
        }

        /** The transaction fails if any of the znodes has changed concurrently. */
        private void delete(ZNode node, String path) {
            deleteBelow(node, path);
            steps.add(new Request.Delete(path, node.version()));
        }

        private void deleteBelow(ZNode node, String path) {
            for (String name : node.childNames()) {
                ZNode child = node.child(name);
                if (child != null) {
                    delete(child, path + "/" + name);
                }
            }
        }

        /** Notifies a folder's subscribers that its contents have changed. */
        private void touch(ZNode folder, String path) {
            steps.add(new Request.SetData(path, folder.data(), folder.version()));
        }
    }

    /** Deletes a namespace that has no keys, together with its metadata. */
    record RemoveNamespace(String namespace) implements NamespaceMetadataWrite {
        @Override
        public WritePlan plan(ConfigTree center) {
            DeleteNamespace deletion = new DeleteNamespace(namespace);
            WritePlan plan = deletion.plan(center);
            return deletion.isFinal(plan) ? plan.withRequests(archive(center)) : plan;
        }

        @Override
        public boolean isExpensive() {
            return true;
        }

        /**
         * Returns whether this discards the settings, drafts or gray releases of an earlier namespace with the same
         * name.
         */
        public boolean replacesEarlier(DataTree tree) {
            ZNode earlier = tree.node(archivePath(namespace));
            return earlier != null && earlier.childCount() > 0;
        }

        /** @throws ConfigWriteException if the namespace does not exist or has too much metadata */
        public List<Request> archive(ConfigTree center) {
            DataTree tree = center.tree();
            ZNode top = center.namespaceNode(namespace);
            if (top == null) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NO_NAMESPACE, "namespace '" + namespace + "' not found");
            }
            List<Request> steps = new ArrayList<>();
            MoveBatch move = new MoveBatch(steps);
            String aside = archivePath(namespace);
            ZNode older = tree.node(aside);
            if (older != null) {
                move.delete(older, aside);
            } else if (tree.node(ROOT) == null) {
                steps.add(ConfigTree.createInternalNode(ROOT, null));
            }
            steps.add(new Request.Create(aside, null, top.acl(), CreateMode.PERSISTENT));
            for (String kind : KINDS) {
                String path = kind + "/" + namespace;
                ZNode node = tree.node(path);
                // Keep the review requirement, or re-creating the namespace would bypass it.
                boolean stays = kind.equals(NamespaceSettings.ROOT)
                        && NamespaceSettings.of(tree, namespace).review().needed();
                if (node == null || stays) {
                    continue;
                }
                move.copy(node, aside + "/" + name(kind));
                if (kind.equals(GRAY)) {
                    move.deleteBelow(node, path);
                    move.touch(node, path);
                } else {
                    move.delete(node, path);
                }
            }
            return steps;
        }
    }

    /**
     * Creates a namespace if it does not exist and restores its archived metadata. Metadata added since the deletion is
     * kept.
     */
    record RestoreNamespace(String namespace, boolean mustBeNew) implements NamespaceMetadataWrite {
        @Override
        public WritePlan plan(ConfigTree center) {
            DataTree tree = center.tree();
            List<Request> steps = new ArrayList<>(
                    new CreateNamespace(namespace, mustBeNew).plan(center).requests());
            ZNode kept = tree.node(archivePath(namespace));
            if (kept == null) {
                return new WritePlan(steps);
            }
            if (!steps.isEmpty()) { // Its keys will inherit the ACL.
                String top = ConfigKey.namespacePath(namespace);
                steps.set(steps.size() - 1, new Request.Create(top, null, kept.acl(), CreateMode.PERSISTENT));
            }
            MoveBatch move = new MoveBatch(steps);
            boolean all = true;
            for (String kind : KINDS) {
                ZNode had = kept.child(name(kind));
                String path = kind + "/" + namespace;
                // Gray releases change what clients read, and these were not approved under the current review
                // requirement.
                boolean unseen = kind.equals(GRAY) && NamespaceSettings.reviewingNamespace(tree, namespace) != null;
                if (had != null && !unseen && restoreIfAbsent(had, tree.node(path), path, move)) {
                    move.delete(had, archivePath(namespace) + "/" + name(kind));
                } else {
                    all &= had == null;
                }
            }
            if (all) {
                steps.add(new Request.Delete(archivePath(namespace), kept.version()));
            }
            return new WritePlan(steps);
        }

        /** Restores the znodes unless newer ones exist. */
        private static boolean restoreIfAbsent(ZNode had, @Nullable ZNode now, String path, MoveBatch move) {
            if (now == null) {
                move.copy(had, path);
            } else if (now.childCount() == 0 && !path.startsWith(NamespaceSettings.ROOT)) {
                move.copyBelow(had, path);
                move.touch(now, path);
            } else {
                return false;
            }
            return true;
        }
    }
}
