package io.latchkey.server.config.draft;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyConflict;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Modifies or publishes drafts. */
public interface DraftWrite extends ConfigWrite {
    /** The maximum number and total size of a namespace's drafts. */
    int DRAFTS_MAX = 1_000;

    long BYTES_MAX = 16_000_000;

    /** Finding the other drafts of a request reads all drafts of the namespace. */
    @Override
    default boolean isExpensive() {
        return true;
    }

    /** Returns requests that delete the drafts and the reviews of their requests, and fail if any has changed since this tree. */
    static List<Request> removal(ConfigTree config, List<Draft> drafts) {
        DraftTransaction transaction = new DraftTransaction(config);
        new DraftStore(config.tree(), drafts.get(0).key().namespace())
                .requestsOf(drafts)
                .forEach(transaction::clearReviews);
        transaction.remove(drafts);
        return transaction.requests();
    }

    /**
     * Discards a draft, or its whole request.
     *
     * @param expected the expected draft version, or -1 for any
     * @param revision the expected revision of the request to discard, or null to discard only the draft
     */
    record Discard(ConfigKey key, int expected, @Nullable String revision, Draft.Author editor) implements DraftWrite {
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
            Draft draft = DraftTransaction.required(config, key);
            DraftTransaction.requireContent(key, draft, expected);
            DraftStore store = new DraftStore(config.tree(), namespace());
            ReviewRequest request = store.requestsOf(List.of(draft)).get(0);
            if (revision != null && !revision.equals(request.revision())) {
                throw DraftTransaction.modified(key, draft.version());
            }
            DraftTransaction transaction = new DraftTransaction(config);
            transaction.clearReviews(request);
            transaction.remove(revision == null ? List.of(draft) : request.drafts());
            List<Draft> remaining = request.except(Set.of(key));
            if (revision == null && !remaining.isEmpty() && store.requiresReview()) {
                transaction.put(afterDiscard(config, remaining.get(0), draft));
            }
            return new WritePlan(transaction.requests());
        }

        /**
         * The remainder is another change, and the editor is among its authors. An approval must list every draft's version, so advancing one version
         * rejects a reviewer who saw the request before the discard.
         */
        private Draft afterDiscard(ConfigTree config, Draft kept, Draft discarded) {
            Set<Draft.Author> editors = new LinkedHashSet<>(kept.membership().editors());
            editors.addAll(discarded.membership().editors());
            editors.remove(editor); // The latest editor is listed last.
            editors.add(editor);
            return kept.revised(
                    kept.base(),
                    kept.initialAudience(),
                    DraftVersions.next(config.tree(), kept.key(), kept),
                    new Draft.Membership(kept.request(), List.copyOf(editors), kept.savedVersion()));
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
         * Returns the drafts after checking that they are the expected ones, are based on the live values and, under
         * review, are whole requests.
         *
         * @throws ConfigWriteException if any of them is not
         */
        public List<Draft> publishableDrafts(ConfigTree config) {
            List<Draft> drafts = seen.isEmpty()
                    ? new DraftStore(config.tree(), namespace).all()
                    : seen.stream()
                            .map(one -> DraftTransaction.required(config, one.key()))
                            .toList();
            if (drafts.isEmpty()) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NO_KEY, "namespace '" + namespace + "' has no drafts");
            }

            for (int i = 0; i < seen.size(); i++) {
                DraftTransaction.requireVersion(
                        seen.get(i).key(), drafts.get(i), seen.get(i).version());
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
            DraftStore store = new DraftStore(config.tree(), namespace);
            if (store.requiresReview()) {
                Set<ConfigKey> keys = ReviewRequest.keys(drafts);
                store.requestsOf(drafts).forEach(request -> requireWhole(request, keys));
            }
            return drafts;
        }

        private static void requireWhole(ReviewRequest request, Set<ConfigKey> published) {
            List<Draft> omitted = request.except(published);
            if (!omitted.isEmpty()) {
                throw new ConfigWriteException(
                        ConfigFailureReason.REVIEW_NEEDED,
                        KeyedMessage.of("review request " + request.id()
                                        + " must be published as a whole, but also contains ")
                                .keys(ReviewRequest.mentions(omitted), ReviewRequest.KEYS_IN_MESSAGE_MAX)
                                .text("; publish all of its drafts, or discard some and have the rest approved again"));
            }
        }
    }
}
