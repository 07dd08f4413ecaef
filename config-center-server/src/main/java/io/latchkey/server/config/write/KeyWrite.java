package io.latchkey.server.config.write;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Changes one key, creating missing parents and the namespace.
 *
 * @param value null to delete the key; if it has children, only its value is removed
 * @param condition the precondition for the change
 */
public record KeyWrite(ConfigKey key, byte @Nullable [] value, WriteCondition condition) implements ConfigWrite {
    @Override
    public String namespace() {
        return key.namespace();
    }

    @Override
    public Collection<String> suppliedKeys() {
        return List.of(key.key());
    }

    @Override
    public Collection<String> keys(ConfigTree config) {
        return List.of(key.key());
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        return new WritePlan(requests(config, List.of(this)));
    }

    /** Returns the names of the keys that the edits change. */
    public static List<String> names(List<KeyWrite> edits) {
        return edits.stream().map(edit -> edit.key().key()).toList();
    }

    /**
     * Plans several edits of distinct keys as one transaction.
     *
     * @throws ConfigWriteException if any of them is not possible
     */
    public static List<Request> requests(ConfigTree config, List<KeyWrite> edits) {
        RequestBuilder requests = new RequestBuilder(config);
        for (KeyWrite edit : edits) {
            byte[] value = edit.value();
            if (value == null) {
                requests.delete(edit.key(), edit.condition());
            } else {
                requests.put(edit.key(), value, edit.condition());
            }
        }
        return requests.all();
    }

    /** Builds the requests, including the precondition checks described in {@link WritePlan}. */
    private static final class RequestBuilder {
        /** The size of a creation in a transaction, without its path. */
        private static final int FOLDER_BYTES = 40;

        private final ConfigTree config;
        private final List<Request> requests = new ArrayList<>();
        /** Deletions come last, because folders are created by the keys written under them. */
        private final List<ConfigKey> deleted = new ArrayList<>();
        /** The znodes that the requests create. */
        private final Set<String> created = new HashSet<>();

        private final NavigableSet<String> written = new TreeSet<>();

        /** Each folder has its full path, so those of one deep key grow with the square of its depth. */
        private long folderBytes;

        RequestBuilder(ConfigTree config) {
            this.config = config;
        }

        private void put(ConfigKey key, byte[] value, WriteCondition condition) {
            ZNode node = config.tree().node(key.path());
            if (condition.kind() != WriteCondition.ConditionType.NONE) {
                ConfigKeyEntry present = config.get(key);
                require(condition, key, present);
                if (present != null) {
                    requests.add(checkUnchanged(config, key));
                } else if (node != null && condition.kind() == WriteCondition.ConditionType.ABSENT) {
                    checkStillAbsent(key);
                }
            }
            ExpansionBudget.chargeCopy(
                    ReleaseWrite.BYTES_OF_KEY + 6L * key.key().length());
            written.add(key.path());
            List<Acl> acl = createFolders(key);
            if (node == null && created.add(key.path())) {
                requests.add(new Request.Create(key.path(), value, acl, CreateMode.PERSISTENT));
            } else {
                requests.add(new Request.SetData(key.path(), value, Request.ANY_VERSION));
            }
        }

        /** Creates the key's missing parents and returns the ACL that new children inherit. */
        private List<Acl> createFolders(ConfigKey key) {
            List<Acl> acl = Acl.OPEN;
            String path = key.path();
            ZNode node = config.tree().node(ZPath.ROOT);
            for (int start = 1, slash = path.indexOf('/', 1);
                    slash > 0;
                    start = slash + 1, slash = path.indexOf('/', start)) {
                node = node == null ? null : node.child(path.substring(start, slash));
                if (node == null) {
                    createFolder(path.substring(0, slash), acl);
                } else if (node.kind() == NodeKind.EPHEMERAL) {
                    throw new ConfigWriteException(
                            ConfigFailureReason.PARENT_IS_EPHEMERAL,
                            KeyedMessage.EMPTY
                                    .about(
                                            key.key(),
                                            path.substring(0, slash),
                                            "a parent of a key that you cannot read")
                                    .text(" is an ephemeral znode and cannot have children; choose another key"));
                } else {
                    acl = node.acl();
                }
            }
            return acl;
        }

        private void createFolder(String path, List<Acl> acl) {
            if (!created.add(path)) {
                return;
            }
            folderBytes += FOLDER_BYTES + path.length();
            if (folderBytes > ReleaseWrite.BYTES_MAX) {
                throw new ConfigWriteException(
                        ConfigFailureReason.TOO_LARGE,
                        "the paths of the new prefixes of these keys exceed the limit of " + ReleaseWrite.BYTES_MAX
                                + " bytes; use keys with fewer segments, or several releases");
            }
            ExpansionBudget.chargeCopy(ReleaseWrite.BYTES_OF_KEY + 2L * path.length());
            requests.add(new Request.Create(path, null, acl, CreateMode.PERSISTENT));
        }

        private void delete(ConfigKey key, WriteCondition condition) {
            config.requireNamespace(key.namespace());
            ConfigKeyEntry present = config.get(key);
            if (present == null) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NO_KEY,
                        KeyedMessage.EMPTY
                                .key(key.key())
                                .text(" not found in namespace '" + key.namespace() + "'; nothing was deleted"));
            }
            require(condition, key, present);
            requests.add(checkUnchanged(config, key));
            deleted.add(key);
        }

        /** Returns all requests in submission order. */
        List<Request> all() {
            List<Request> all = new ArrayList<>(requests);
            for (ConfigKey key : deleted) {
                ZNode node = config.tree().node(key.path());
                String next = written.ceiling(key.path() + "/");
                boolean folder =
                        (next != null && next.startsWith(key.path() + "/")) || (node != null && node.childCount() > 0);
                all.add(
                        folder
                                ? new Request.SetData(key.path(), null, Request.ANY_VERSION)
                                : new Request.Delete(key.path(), Request.ANY_VERSION));
            }
            return all;
        }

        /**
         * Adds a check that the folder still has no value. A folder that never had a value has no history znode to
         * check, so that znode is created and deleted again; the creation fails if it exists.
         */
        private void checkStillAbsent(ConfigKey key) {
            if (config.tree().node(key.historyPath()) != null) {
                requests.add(checkUnchanged(config, key));
                return;
            }
            String above = ConfigKey.historyPath(key.namespace());
            if (config.tree().node(above) == null && created.add(above)) {
                requests.add(ConfigTree.createInternalNode(above, null));
            }
            requests.add(ConfigTree.createInternalNode(key.historyPath(), null));
            requests.add(new Request.Delete(key.historyPath(), Request.ANY_VERSION));
        }

        private static void require(WriteCondition condition, ConfigKey key, @Nullable ConfigKeyEntry present) {
            if (condition.holds(present)) {
                return;
            }
            int version = present == null ? 0 : present.newest().version();
            String is = present == null ? "does not exist" : "is at version " + version;
            throw new ConfigWriteException(
                    ConfigFailureReason.CONDITION_FAILED,
                    KeyedMessage.of("key '" + key.key() + "' " + is + ", but " + condition.expected()
                            + "; nothing was changed"),
                    version);
        }

        /**
         * Returns a check that the key is unchanged since this tree. Every change to a key also changes its history
         * znode.
         */
        private static Request checkUnchanged(ConfigTree config, ConfigKey key) {
            ZNode history = config.tree().node(key.historyPath());
            if (history != null) {
                return new Request.Check(key.historyPath(), history.stat().version());
            }
            ZNode node = config.tree().node(key.path());
            return new Request.Check(key.path(), node == null ? 0 : node.stat().version());
        }
    }
}
