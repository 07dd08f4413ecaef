package io.latchkey.server.config.namespace;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.draft.DraftVersions;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.NamespaceReset;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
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

    List<String> KINDS = List.of(NamespaceSettings.ROOT, DraftStore.ROOT, GRAY);

    @Override
    default Collection<String> keys(ConfigTree config) {
        return List.of();
    }

    private static String archivePath(String namespace) {
        return ROOT + "/" + namespace;
    }

    /** Returns the settings that the namespace had when it was deleted, or the defaults if none are archived. */
    static NamespaceSettings archivedSettings(DataTree tree, String namespace) {
        return NamespaceSettings.of(tree.node(archivePath(namespace) + "/" + name(NamespaceSettings.ROOT)));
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
            create(node, node.data(), to);
            copyBelow(node, to);
        }

        private void create(ZNode node, byte @Nullable [] data, String to) {
            steps.add(new Request.Create(to, data, node.acl(), CreateMode.PERSISTENT));
            bytes += BYTES_OF_ZNODE + 3L * to.length() + node.dataLength();
            if (bytes > ReleaseWrite.BYTES_MAX) {
                throw new ConfigWriteException(
                        ConfigFailureReason.TOO_LARGE,
                        "the drafts and gray releases of the namespace exceed the size of one transaction; discard or"
                                + " publish some of them first");
            }
        }

        private void copyBelow(ZNode node, String to) {
            for (String name : node.childNames()) {
                ZNode child = node.child(name);
                if (child != null) {
                    copy(child, to + "/" + name);
                }
            }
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

    /**
     * Deletes a namespace that has no keys, together with its metadata.
     *
     * @param belongsToRollout tests the znode of a gray release
     */
    record RemoveNamespace(String namespace, Predicate<ZNode> belongsToRollout) implements NamespaceMetadataWrite {
        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            DeleteNamespace deletion = new DeleteNamespace(namespace);
            WritePlan plan = deletion.plan(config, by);
            return deletion.isFinal(plan) ? plan.withRequests(archive(config)) : plan;
        }

        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public NamespaceReset reset(ConfigTree config) {
            return NamespaceReset.DELETED;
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
        public List<Request> archive(ConfigTree config) {
            DataTree tree = config.tree();
            ZNode top = config.namespaceNode(namespace);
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

                boolean stays = kind.equals(NamespaceSettings.ROOT)
                        && NamespaceSettings.of(tree, namespace).outliveNamespace();
                if (node == null || stays) {
                    continue;
                }
                String to = aside + "/" + name(kind);
                if (kind.equals(GRAY)) {
                    archiveGrayReleases(node, to, move);
                    move.deleteBelow(node, path);
                    move.touch(node, path);
                    continue;
                } else if (kind.equals(DraftStore.ROOT)) {
                    archiveDrafts(new DraftStore(tree, namespace), node, to, move);
                } else {
                    move.copy(node, to);
                }
                move.delete(node, path);
            }
            return steps;
        }

        /** A rollout ends with its namespace. Restoring its gray release would deliver values that nothing controls. */
        private void archiveGrayReleases(ZNode folder, String to, MoveBatch move) {
            move.create(folder, folder.data(), to);
            for (String name : folder.childNames()) {
                ZNode release = Objects.requireNonNull(folder.child(name));
                if (!belongsToRollout.test(release)) {
                    move.copy(release, to + "/" + name);
                }
            }
        }

        /** Stores each draft's version, which a copy of its znode would lose. Approvals name the znode, so they lapse. */
        private static void archiveDrafts(DraftStore drafts, ZNode folder, String to, MoveBatch move) {
            move.create(folder, folder.data(), to);
            for (String name : folder.childNames()) {
                ZNode node = Objects.requireNonNull(folder.child(name));
                Draft draft = drafts.named(name);
                move.create(node, draft == null ? node.data() : DraftStore.encode(draft), to + "/" + name);
            }
            move.steps.add(DraftVersions.retire(drafts.tree(), drafts.all()));
        }
    }

    /**
     * Creates a namespace if it does not exist and restores its archived metadata. Metadata added since the deletion is
     * kept.
     *
     * @param withGrayReleases if false, they stay archived
     */
    record RestoreNamespace(String namespace, boolean mustBeNew, boolean withGrayReleases)
            implements NamespaceMetadataWrite {
        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public @Nullable NamespaceReset reset(ConfigTree config) {
            return config.hasNamespace(namespace) && config.tree().node(archivePath(namespace)) == null
                    ? null
                    : NamespaceReset.UNDELETED;
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            DataTree tree = config.tree();
            List<Request> steps = new ArrayList<>(
                    new CreateNamespace(namespace, mustBeNew).plan(config, by).requests());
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
                // Gray releases change what clients read, and these were not approved under the current policies.
                boolean stays = kind.equals(GRAY)
                        && (!withGrayReleases
                                || NamespaceSettings.reviewingNamespace(tree, namespace) != null
                                || NamespaceSettings.rolloutPolicy(tree, namespace)
                                        .required());
                if (had != null && !stays && restoreIfAbsent(had, tree.node(path), path, move)) {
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
