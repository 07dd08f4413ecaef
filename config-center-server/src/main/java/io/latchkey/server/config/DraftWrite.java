package io.latchkey.server.config;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Modifies or publishes drafts. */
public sealed interface DraftWrite extends ConfigWrite {
    /** The maximum number and total size of a namespace's drafts. */
    int DRAFTS_MAX = 1_000;

    long BYTES_MAX = 16_000_000;

    private static Draft required(ConfigTree center, ConfigKey key) {
        Draft draft = new DraftStore(center.tree(), key.namespace()).get(key);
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

    private static List<Request> removal(ConfigTree center, Draft draft) {
        List<Request> ops = new ArrayList<>(2);
        if (center.tree().node(DraftStore.approvalPath(draft.key())) != null) {
            ops.add(new Request.Delete(DraftStore.approvalPath(draft.key()), Request.ANY_VERSION));
        }
        ops.add(new Request.Delete(DraftStore.path(draft.key()), draft.version() - 1));
        return ops;
    }

    /**
     * Saves a draft.
     *
     * @param draft its version, ID and time are ignored; a base of -1 means the key's current version
     * @param expected the expected draft version, 0 if there must be none, or -1 for any
     */
    record Save(Draft draft, int expected) implements DraftWrite {
        @Override
        public WritePlan plan(ConfigTree center) {
            ConfigKey key = draft.key();
            DraftStore drafts = new DraftStore(center.tree(), key.namespace());
            Draft present = drafts.get(key);
            requireVersion(key, present, expected);
            ConfigKeyEntry live = center.get(key);
            int now = live == null ? 0 : live.newest().version();
            byte[] data = DraftStore.encode(new Draft(
                    key,
                    draft.value(),
                    draft.base() < 0 ? now : draft.base(),
                    draft.author(),
                    draft.person(),
                    draft.comment(),
                    draft.initialAudience(),
                    0,
                    0,
                    0,
                    List.of()));
            if (present != null) {
                checkCapacity(drafts, key, data.length, 0);
                return saving(List.of(new Request.SetData(DraftStore.path(key), data, present.version() - 1)));
            }
            checkCapacity(drafts, key, data.length, 1);
            List<Request> ops = new ArrayList<>(center.createInternalFolders(DraftStore.ROOT, drafts.path()));
            ops.add(new Request.Create(DraftStore.path(key), data, center.readers(key), CreateMode.PERSISTENT));
            return saving(ops);
        }

        private WritePlan saving(List<Request> ops) {
            byte[] value = draft.value();
            return new WritePlan(ops, null, value == null ? Map.of() : Map.of(draft.key(), value));
        }

        private static void checkCapacity(DraftStore drafts, ConfigKey key, int bytes, int more) {
            if (drafts.count() + more > DRAFTS_MAX || drafts.bytesExcluding(key) + bytes > BYTES_MAX) {
                throw new ConfigWriteException(
                        ConfigFailureReason.TOO_LARGE,
                        "a namespace must not have more than " + DRAFTS_MAX + " drafts or " + BYTES_MAX
                                + " bytes of drafts; publish or discard some first");
            }
        }
    }

    /** Discards a draft. */
    record Discard(ConfigKey key, int expected) implements DraftWrite {
        @Override
        public WritePlan plan(ConfigTree center) {
            Draft draft = required(center, key);
            requireVersion(key, draft, expected);
            return new WritePlan(removal(center, draft));
        }
    }

    /**
     * Approves the reviewed versions of drafts.
     *
     * @param person the authenticated approver
     */
    record Approve(List<DraftVersion> seen, String person) implements DraftWrite {
        /** Reads all users. */
        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public WritePlan plan(ConfigTree center) {
            AccessPolicy policy = new AccessStore().of(center.tree());
            LinkedIdentities persons = LinkedIdentities.of(center.tree(), policy);
            List<Request> ops = new ArrayList<>();
            for (DraftVersion one : seen) {
                Draft draft = required(center, one.key());
                requireVersion(one.key(), draft, one.version());
                if (persons.areSame(draft.person(), person)) {
                    String other = !draft.author().equals(draft.person())
                            ? " (" + draft.person() + " created the token that wrote it)"
                            : draft.person().equals(person)
                                    ? ""
                                    : " (" + draft.person() + " is the same person as you)";
                    throw new ConfigWriteException(
                            ConfigFailureReason.REVIEW_NEEDED,
                            "you cannot approve your own draft for key '"
                                    + one.key().key() + "'" + other + "; another user must approve it");
                }
                String path = DraftStore.approvalPath(one.key());
                Draft approved = draft.approvedBy(person, persons, policy);
                byte[] data = DraftStore.approval(approved, approved.missingApprovals(policy) == 0);
                ops.add(new Request.Check(DraftStore.path(one.key()), draft.version() - 1));
                ops.add(
                        center.tree().node(path) == null
                                ? new Request.Create(path, data, center.readers(one.key()), CreateMode.PERSISTENT)
                                : new Request.SetData(path, data, Request.ANY_VERSION));
            }
            return new WritePlan(ops);
        }
    }

    /**
     * Publishes drafts as one release and deletes them.
     *
     * @param seen the drafts to publish, or empty for all
     * @param allowed throws unless the key may be changed
     */
    record Publish(
            String namespace, List<DraftVersion> seen, int noteBytes, boolean override, Consumer<ConfigKey> allowed)
            implements DraftWrite {
        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public WritePlan plan(ConfigTree center) {
            List<Draft> drafts = publishableDrafts(center);
            List<KeyWrite> edits = new ArrayList<>();
            for (Draft draft : drafts) {
                boolean live = center.has(draft.key());
                if (live || draft.value() != null) {
                    WriteCondition condition = live ? WriteCondition.version(draft.base()) : WriteCondition.ABSENT;
                    edits.add(new KeyWrite(draft.key(), draft.value(), condition));
                }
            }
            return new WritePlan(ReleaseWrite.requests(center, edits, noteBytes), mark(center))
                    .withRequests(removal(center, drafts));
        }

        /** Returns requests that delete the published drafts and fail if any has changed since this tree. */
        public static List<Request> removal(ConfigTree center, List<Draft> drafts) {
            return drafts.stream()
                    .flatMap(draft -> DraftWrite.removal(center, draft).stream())
                    .toList();
        }

        /**
         * Returns the drafts after checking that they can be published.
         *
         * @throws ConfigWriteException if any of them cannot
         */
        public List<Draft> publishableDrafts(ConfigTree center) {
            List<Draft> drafts = seen.isEmpty()
                    ? new DraftStore(center.tree(), namespace).all()
                    : seen.stream().map(one -> required(center, one.key())).toList();
            if (drafts.isEmpty()) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NO_KEY, "namespace '" + namespace + "' has no drafts");
            }
            drafts.forEach(draft -> allowed.accept(draft.key()));
            for (int i = 0; i < seen.size(); i++) {
                requireVersion(seen.get(i).key(), drafts.get(i), seen.get(i).version());
            }
            if (NamespaceSettings.reviewingNamespace(center.tree(), namespace) != null && !override) {
                requireApproval(center, drafts);
            }
            List<KeyConflict> conflicts = new ArrayList<>(0);
            for (Draft draft : drafts) {
                int now = center.liveVersion(draft.key());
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

        private static void requireApproval(ConfigTree center, List<Draft> drafts) {
            AccessPolicy policy = new AccessStore().of(center.tree());
            LinkedIdentities persons = LinkedIdentities.of(center.tree(), policy);
            String missing = describeMissingApprovals(
                    drafts.stream()
                            .map(draft -> draft.withDistinctApprovers(persons))
                            .toList(),
                    policy);
            if (!missing.isEmpty()) {
                throw new ConfigWriteException(ConfigFailureReason.REVIEW_NEEDED, missing);
            }
        }

        /** Describes the approvals that the drafts still need, or returns an empty string. */
        public static String describeMissingApprovals(List<Draft> drafts, AccessPolicy policy) {
            Map<String, List<String>> keys = new TreeMap<>();
            for (Draft draft : drafts) {
                int more = draft.missingApprovals(policy);
                String need = !draft.isByProgram(policy)
                        ? "the current drafts for %s are not approved; a user other than their last author must approve them"
                        : more > 1
                                ? "the drafts for %s were written by a service account and require two approvals"
                                : "the drafts for %s were written by a service account and require one more approval";
                if (more > 0) {
                    keys.computeIfAbsent(need, any -> new ArrayList<>())
                            .add("'" + draft.key().key() + "'");
                }
            }
            return keys.entrySet().stream()
                    .map(entry -> entry.getKey().formatted(String.join(", ", entry.getValue())))
                    .collect(Collectors.joining("; "));
        }

        /** If review was enabled after this tree, the leader rejects the unreviewed change. */
        public ReleaseMetadata mark(ConfigTree center) {
            boolean reviewed = NamespaceSettings.reviewingNamespace(center.tree(), namespace) != null;
            return new ReleaseMetadata(Release.ReleaseType.CHANGE, 0, ReleaseMetadata.ANY, reviewed);
        }
    }

    /**
     * Updates a namespace's settings. Disabling or narrowing review requires two people: one requests it, and it takes
     * effect when another requests it too.
     *
     * @param settings the new settings, whose review fields are ignored
     * @param review whether review is required, or null to leave it unchanged
     * @param overlays see {@link ReviewSettings}; null to leave it unchanged
     * @param seen the expected settings version per {@link ConfigTree#writeCount}, or -1 for any
     * @param person the authenticated person; empty for a program, or null if no second person is required
     */
    record UpdateSettings(
            String namespace,
            NamespaceSettings settings,
            @Nullable Boolean review,
            @Nullable Boolean overlays,
            int seen,
            @Nullable String person)
            implements DraftWrite {
        /** May read all users. */
        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public WritePlan plan(ConfigTree center) {
            center.requireNamespace(namespace);
            String path = NamespaceSettings.path(namespace);
            center.requireVersion(path, seen, "the settings of namespace '" + namespace + "'");
            ReviewSettings now = NamespaceSettings.of(center.tree(), namespace).review();
            byte[] data = settings.withReview(agreed(center, now)).encode();
            if (center.tree().node(path) != null) {
                return new WritePlan(List.of(new Request.SetData(path, data, center.writeCount(path) - 1)));
            }
            List<Request> ops = new ArrayList<>(center.createInternalFolders(NamespaceSettings.ROOT));
            ops.add(ConfigTree.createInternalNode(path, data));
            return new WritePlan(ops);
        }

        private ReviewSettings agreed(ConfigTree center, ReviewSettings now) {
            boolean needed = review == null ? now.needed() : review;
            boolean more = overlays != null ? overlays : !now.needed() || now.overlays();
            boolean isLess = now.needed() && (!needed || (now.overlays() && !more));
            String by = person;
            if (!isLess || by == null) {
                return new ReviewSettings(needed, more, "", false);
            } else if (by.isEmpty()) {
                throw new ConfigWriteException(
                        ConfigFailureReason.REVIEW_NEEDED,
                        "disabling review requires requests from two users; sign in as a user, or bypass review with a reason");
            }
            String before = now.endAskedBy();
            String key = Identity.ADMIN_KEY.toString(); // The holder of the admin key could be either person.
            boolean isAgreed = !before.isEmpty()
                    && !before.equals(key)
                    && !by.equals(key)
                    && (needed || now.endAsked()) // Requesting one change does not imply agreeing to the other.
                    && !LinkedIdentities.from(center.tree()).areSame(before, by);
            return isAgreed
                    ? new ReviewSettings(needed, more, "", false)
                    : new ReviewSettings(true, now.overlays(), by, !needed);
        }
    }
}
