package io.latchkey.server.config.draft;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyConflict;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Modifies or publishes drafts. */
public sealed interface DraftWrite extends ConfigWrite {
    /** The maximum number and total size of a namespace's drafts. */
    int DRAFTS_MAX = 1_000;

    long BYTES_MAX = 16_000_000;

    private static Draft required(ConfigTree config, ConfigKey key) {
        Draft draft = new DraftStore(config.tree(), key.namespace()).get(key);
        if (draft == null) {
            throw new ConfigWriteException(ConfigFailureReason.NO_KEY, "no draft found for key '" + key.key() + "'");
        }
        return draft;
    }

    /** @param expected the expected draft version, 0 if there must be none, or -1 for any */
    private static void requireVersion(ConfigKey key, @Nullable Draft present, int expected) {
        int version = present == null ? 0 : present.version();
        if (expected >= 0 && expected != version) {
            throw ConfigWriteException.changedSince(
                    List.of(new KeyConflict(key.key(), version)), "The draft was modified; review it again");
        }
    }

    /** Returns requests that delete the drafts and fail if any has changed since this tree. */
    static List<Request> removal(ConfigTree config, List<Draft> drafts) {
        List<Request> ops = new ArrayList<>();
        for (Draft draft : drafts) {
            if (config.tree().node(DraftStore.approvalPath(draft.key())) != null) {
                ops.add(new Request.Delete(DraftStore.approvalPath(draft.key()), Request.ANY_VERSION));
            }
            ops.add(new Request.Delete(DraftStore.path(draft.key()), znodeVersion(config, draft)));
        }
        ops.add(DraftVersions.retire(config.tree(), drafts));
        return ops;
    }

    private static int znodeVersion(ConfigTree config, Draft draft) {
        return config.writeCount(DraftStore.path(draft.key())) - 1;
    }

    /**
     * Saves a draft.
     *
     * @param draft its version, ID and time are ignored; a base of -1 means the key's current version
     * @param expected the expected draft version, 0 if there must be none, or -1 for any
     * @param uniqueVersion whether every server reads the stored version, so that it may differ from the znode's
     */
    record Save(Draft draft, int expected, boolean uniqueVersion) implements DraftWrite {
        @Override
        public String namespace() {
            return draft.key().namespace();
        }

        @Override
        public Collection<String> suppliedKeys() {
            return List.of(draft.key().key());
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            return List.of(draft.key().key());
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            return new SaveAll(namespace(), List.of(this)).plan(config, by);
        }

        private byte[] encode(ConfigTree config, @Nullable Draft present) {
            ConfigKey key = draft.key();
            return DraftStore.encode(new Draft(
                    key,
                    draft.value(),
                    draft.base() < 0 ? config.liveVersion(key) : draft.base(),
                    draft.author(),
                    draft.person(),
                    draft.comment(),
                    draft.initialAudience(),
                    0,
                    uniqueVersion ? DraftVersions.next(config.tree(), key, present) : 0,
                    0,
                    List.of()));
        }
    }

    /** Saves the drafts of distinct keys atomically, which makes them one {@link Draft#request}. */
    record SaveAll(String namespace, List<Save> saves) implements DraftWrite {
        @Override
        public Collection<String> suppliedKeys() {
            return saves.stream().map(save -> save.draft().key().key()).toList();
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            return suppliedKeys();
        }

        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            DraftStore drafts = new DraftStore(config.tree(), namespace);
            List<Request> ops = new ArrayList<>(List.of(DraftVersions.guard(config.tree())));
            ops.addAll(config.createInternalFolders(drafts.path()));
            int count = drafts.count();
            long bytes = 0;
            for (Save save : saves) {
                ConfigKey key = save.draft().key();
                Draft present = drafts.get(key);
                requireVersion(key, present, save.expected());
                byte[] data = save.encode(config, present);
                count += present == null ? 1 : 0;
                bytes += data.length;
                ops.add(
                        present == null
                                ? new Request.Create(
                                        DraftStore.path(key), data, config.readers(key), CreateMode.PERSISTENT)
                                : new Request.SetData(DraftStore.path(key), data, znodeVersion(config, present)));
            }
            long others = drafts.bytesExcluding(
                    saves.stream().map(save -> save.draft().key()).toList());
            if (count > DRAFTS_MAX || others + bytes > BYTES_MAX) {
                throw new ConfigWriteException(
                        ConfigFailureReason.TOO_LARGE,
                        "a namespace must not have more than " + DRAFTS_MAX + " drafts or " + BYTES_MAX
                                + " bytes of drafts; publish or discard some first");
            } else if (bytes > ReleaseWrite.BYTES_MAX) {
                throw new ConfigWriteException(
                        ConfigFailureReason.TOO_LARGE,
                        "these drafts require " + bytes + " bytes, which exceeds the limit of " + ReleaseWrite.BYTES_MAX
                                + " bytes for one request; save fewer at a time");
            }
            return new WritePlan(ops);
        }
    }

    /** Discards a draft. */
    record Discard(ConfigKey key, int expected) implements DraftWrite {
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
            Draft draft = required(config, key);
            requireVersion(key, draft, expected);
            return new WritePlan(removal(config, List.of(draft)));
        }
    }

    /**
     * Approves or declines the reviewed versions of drafts. A decline removes their approvals, and an approval replaces it.
     *
     * @param person the authenticated reviewer
     * @param objection the reason for declining, or null to approve
     */
    record Review(
            String namespace,
            List<DraftVersion> seen,
            String person,
            @Nullable String objection) implements DraftWrite {
        @Override
        public Collection<String> keys(ConfigTree config) {
            return seen.stream().map(one -> one.key().key()).toList();
        }

        /** Reads all users. */
        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            AccessPolicy policy = new AccessStore().of(config.tree());
            LinkedIdentities persons = LinkedIdentities.of(config.tree(), policy);
            List<Request> ops = new ArrayList<>();
            String verb = objection == null ? "approve" : "decline";
            for (DraftVersion one : seen) {
                Draft draft = required(config, one.key());
                // An approval never applies to "any" version.
                requireVersion(one.key(), draft, Math.max(0, one.version()));
                if (persons.areSame(draft.person(), person)) {
                    String other = !draft.author().equals(draft.person())
                            ? " (" + draft.person() + " created the token that wrote it)"
                            : draft.person().equals(person)
                                    ? ""
                                    : " (" + draft.person() + " is the same person as you)";
                    throw new ConfigWriteException(
                            ConfigFailureReason.REVIEW_NEEDED,
                            "you cannot " + verb + " your own draft for key '"
                                    + one.key().key() + "'" + other + "; another user must " + verb + " it");
                }
                String path = DraftStore.approvalPath(one.key());
                Draft approved = draft.approvedBy(person, persons, policy);
                byte[] data = objection == null
                        ? DraftStore.approval(approved, approved.missingApprovals(policy) == 0)
                        : DraftStore.decline(draft, new DraftStore.Declined(person, objection));
                ops.add(new Request.Check(DraftStore.path(one.key()), znodeVersion(config, draft)));
                ops.add(
                        config.tree().node(path) == null
                                ? new Request.Create(path, data, config.readers(one.key()), CreateMode.PERSISTENT)
                                : new Request.SetData(path, data, Request.ANY_VERSION));
            }
            return new WritePlan(ops);
        }
    }

    /**
     * Publishes drafts as one release and deletes them.
     *
     * @param seen the drafts to publish, or empty for all
     */
    record Publish(String namespace, List<DraftVersion> seen) implements DraftWrite {
        @Override
        public Collection<String> keys(ConfigTree config) {
            return seen.isEmpty()
                    ? new DraftStore(config.tree(), namespace)
                            .all().stream().map(draft -> draft.key().key()).toList()
                    : seen.stream().map(one -> one.key().key()).toList();
        }

        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            List<Draft> drafts = publishableDrafts(config);
            List<KeyWrite> edits = new ArrayList<>();
            for (Draft draft : drafts) {
                boolean live = config.has(draft.key());
                if (live || draft.value() != null) {
                    WriteCondition condition = live ? WriteCondition.version(draft.base()) : WriteCondition.ABSENT;
                    edits.add(new KeyWrite(draft.key(), draft.value(), condition));
                }
            }
            return new WritePlan(ReleaseWrite.requests(config, edits, by)).withRequests(removal(config, drafts));
        }

        /**
         * Returns the drafts after checking that they are the expected ones and are based on the live values.
         *
         * @throws ConfigWriteException if any of them is not
         */
        public List<Draft> publishableDrafts(ConfigTree config) {
            List<Draft> drafts = seen.isEmpty()
                    ? new DraftStore(config.tree(), namespace).all()
                    : seen.stream().map(one -> required(config, one.key())).toList();
            if (drafts.isEmpty()) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NO_KEY, "namespace '" + namespace + "' has no drafts");
            }

            for (int i = 0; i < seen.size(); i++) {
                requireVersion(seen.get(i).key(), drafts.get(i), seen.get(i).version());
            }

            List<KeyConflict> conflicts = new ArrayList<>(0);
            for (Draft draft : drafts) {
                int now = config.liveVersion(draft.key());
                if (now != draft.base()) {
                    conflicts.add(new KeyConflict(draft.key().key(), now));
                }
            }
            if (!conflicts.isEmpty()) {
                throw ConfigWriteException.changedSince(
                        conflicts, "Compare these drafts with the published values and save them again");
            }
            return drafts;
        }
    }
}
