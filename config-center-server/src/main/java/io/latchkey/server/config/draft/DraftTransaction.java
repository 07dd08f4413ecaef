package io.latchkey.server.config.draft;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyConflict;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the znode operations of a change to drafts. They fail if any draft or review that they concern has changed since the tree. */
final class DraftTransaction {
    private final ConfigTree config;
    private final List<Request> ops = new ArrayList<>();

    DraftTransaction(ConfigTree config) {
        this.config = config;
    }

    static Draft required(ConfigTree config, ConfigKey key) {
        Draft draft = new DraftStore(config.tree(), key.namespace()).get(key);
        if (draft == null) {
            throw new ConfigWriteException(ConfigFailureReason.NO_KEY, "no draft found for key '" + key.key() + "'");
        }
        return draft;
    }

    /** @param expected the expected draft version, 0 if there must be none, or -1 for any */
    static void requireVersion(ConfigKey key, @Nullable Draft present, int expected) {
        int version = present == null ? 0 : present.version();
        if (expected >= 0 && expected != version) {
            throw modified(key, version);
        }
    }

    /** Like {@link #requireVersion}, but ignores discards of other drafts, so that a client can discard or edit drafts one at a time. */
    static void requireContent(ConfigKey key, @Nullable Draft present, int expected) {
        if (present == null || expected < present.savedVersion() || expected > present.version()) {
            requireVersion(key, present, expected);
        }
    }

    static ConfigWriteException modified(ConfigKey key, int version) {
        return ConfigWriteException.changedSince(
                List.of(new KeyConflict(key.key(), version)),
                "The draft or its review request was modified; review it again");
    }

    /** A draft that ends and is created again has the same znode version, so a transaction that removes none needs this check. */
    void requireNoneEnded() {
        ops.add(DraftVersions.guard(config.tree()));
    }

    void createFolder(DraftStore store) {
        ops.addAll(config.createInternalFolders(store.path()));
    }

    void requireUnchanged(Draft draft) {
        String path = DraftStore.path(draft.key());
        ops.add(new Request.Check(path, version(path)));
    }

    /** Must precede any change to the drafts of the request. */
    void clearReviews(ReviewRequest request) {
        for (Draft draft : request.drafts()) {
            requireUnchanged(draft);
            String path = DraftStore.approvalPath(draft.key());
            if (config.tree().node(path) != null) {
                ops.add(new Request.Delete(path, version(path)));
            }
        }
    }

    /** Stores a draft and returns its size in bytes. */
    int put(Draft draft) {
        byte[] data = DraftStore.encode(draft);
        ExpansionBudget.chargeCopy(data.length);
        write(DraftStore.path(draft.key()), draft.key(), data);
        return data.length;
    }

    void putReview(Draft draft, DraftReview review) {
        write(DraftStore.approvalPath(draft.key()), draft.key(), DraftStore.encodeReview(draft, review));
    }

    private void write(String path, ConfigKey key, byte[] data) {
        ops.add(
                config.tree().node(path) == null
                        ? new Request.Create(path, data, config.readers(key), CreateMode.PERSISTENT)
                        : new Request.SetData(path, data, version(path)));
    }

    void remove(List<Draft> drafts) {
        for (Draft draft : drafts) {
            String path = DraftStore.path(draft.key());
            ops.add(new Request.Delete(path, version(path)));
        }
        ops.add(DraftVersions.retire(config.tree(), drafts));
    }

    private int version(String path) {
        return config.writeCount(path) - 1;
    }

    List<Request> requests() {
        return List.copyOf(ops);
    }
}
