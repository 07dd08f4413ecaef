package io.latchkey.server.config.draft;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.config.write.WritePlan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Saves drafts atomically, in one {@link ReviewRequest}. A draft stays in its request when it is replaced, and the other drafts of the save join it.
 *
 * @param items for distinct keys, with the same author and initial audience
 * @param request the ID of a request to add the drafts to, or null
 */
public record DraftSave(
        String namespace, List<Item> items, @Nullable String request) implements DraftWrite {
    /**
     * @param draft its version, ID, time, membership and review are ignored; a base of -1 means the key's current version
     * @param expected the expected draft version, 0 if there must be none, or -1 for any
     */
    public record Item(Draft draft, int expected) {}

    @Override
    public Collection<String> suppliedKeys() {
        return items.stream().map(item -> item.draft().key().key()).toList();
    }

    @Override
    public Collection<String> keys(ConfigTree config) {
        return suppliedKeys();
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        DraftStore store = new DraftStore(config.tree(), namespace);
        List<Draft> proposed = items.stream().map(Item::draft).toList();
        if (proposed.size() > DRAFTS_MAX) {
            requireCapacity(store, proposed, 0); // Fails before the work for each draft.
        }
        Draft first = proposed.get(0);
        List<ReviewRequest> changed = changedRequests(store);
        List<ReviewRequest> joined = joinedRequests(store, changed, first);
        Set<ConfigKey> keys = ReviewRequest.keys(proposed);
        List<Draft> others =
                joined.stream().flatMap(each -> each.except(keys).stream()).toList();
        String id =
                joined.isEmpty() ? newId(config, first.key()) : joined.get(0).id();
        String audience = first.initialAudience().isEmpty() ? sharedAudience(others) : first.initialAudience();

        List<Draft> written = new ArrayList<>();
        for (Draft draft : proposed) {
            int base = draft.base() < 0 ? config.liveVersion(draft.key()) : draft.base();
            written.add(
                    draft.revised(base, audience, nextVersion(store, draft), new Draft.Membership(id, List.of(), 0)));
        }
        for (Draft draft : others) {
            if (!draft.request().equals(id) || !draft.initialAudience().equals(audience)) {
                List<Draft.Author> editors = Stream.concat(draft.membership().editors().stream(), first.authors())
                        .distinct()
                        .toList();
                written.add(draft.revised(
                        draft.base(), audience, nextVersion(store, draft), new Draft.Membership(id, editors, 0)));
            }
        }

        DraftTransaction transaction = new DraftTransaction(config);
        transaction.requireNoneEnded();
        transaction.createFolder(store);
        changed.forEach(transaction::clearReviews);
        long bytes = 0;
        // Each draft repeats the comment and the audience, so they can be far larger than the request.
        for (int i = 0; i < written.size() && bytes <= ReleaseWrite.BYTES_MAX; i++) {
            bytes += transaction.put(written.get(i));
        }
        requireCapacity(store, written, bytes);
        if (store.requiresReview()) {
            requireOneRelease(Stream.concat(proposed.stream(), others.stream()));
        }
        return new WritePlan(transaction.requests());
    }

    /** Returns the specified request, followed by those of the replaced drafts. */
    private List<ReviewRequest> changedRequests(DraftStore store) {
        List<Draft> members = new ArrayList<>();
        if (request != null) {
            ReviewRequest specified = store.requests().get(request);
            if (specified == null) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NO_KEY,
                        "review request '" + request + "' not found in namespace '" + namespace
                                + "'; it may have been published or discarded");
            }
            members.addAll(specified.drafts());
        }
        for (Item item : items) {
            Draft present = store.get(item.draft().key());
            DraftTransaction.requireContent(item.draft().key(), present, item.expected());
            if (present != null) {
                members.add(present);
            }
        }
        return store.requestsOf(members);
    }

    /** Without review, drafts can be published separately, so replacing one never changes another. */
    private List<ReviewRequest> joinedRequests(DraftStore store, List<ReviewRequest> changed, Draft proposed) {
        return request != null || store.requiresReview()
                ? changed
                : changed.stream()
                        .filter(each -> each.drafts().get(0).initialAudience().equals(proposed.initialAudience()))
                        .limit(1)
                        .toList();
    }

    /** Saves that are planned against the same tree can both succeed only if their keys differ. */
    private static String newId(ConfigTree config, ConfigKey key) {
        UUID digest = UUID.nameUUIDFromBytes((config.tree().zxid() + key.path()).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits(digest.getMostSignificantBits());
    }

    private static int nextVersion(DraftStore store, Draft draft) {
        return DraftVersions.next(store.tree(), draft.key(), store.get(draft.key()));
    }

    private static String sharedAudience(List<Draft> drafts) {
        if (drafts.stream().map(Draft::initialAudience).distinct().count() > 1) {
            throw new ConfigWriteException(
                    ConfigFailureReason.NOT_ACCEPTED,
                    "this would merge review requests with different plans or gray release rules; specify the plan or rules for all of them, or save the keys of each request separately");
        }
        return drafts.isEmpty() ? "" : drafts.get(0).initialAudience();
    }

    private static void requireCapacity(DraftStore store, List<Draft> written, long bytes) {
        List<ConfigKey> keys = written.stream().map(Draft::key).toList();
        long added = keys.stream()
                .filter(key -> store.tree().node(DraftStore.path(key)) == null)
                .count();
        if (store.count() + added > DRAFTS_MAX || store.bytesExcluding(keys) + bytes > BYTES_MAX) {
            throw new ConfigWriteException(
                    ConfigFailureReason.TOO_LARGE,
                    "a namespace must not have more than " + DRAFTS_MAX + " drafts or " + BYTES_MAX
                            + " bytes of drafts; publish or discard some first");
        } else if (bytes > ReleaseWrite.BYTES_MAX) {
            throw new ConfigWriteException(
                    ConfigFailureReason.TOO_LARGE,
                    "these drafts require at least " + bytes + " bytes, which exceeds the limit of "
                            + ReleaseWrite.BYTES_MAX + " bytes for one request; save fewer at a time");
        }
    }

    /** A larger request could be approved, but never published. */
    private static void requireOneRelease(Stream<Draft> drafts) {
        long bytes = drafts.mapToLong(draft -> ReleaseWrite.bytes(
                        new KeyWrite(draft.key(), draft.value(), WriteCondition.NONE),
                        draft.author().length()))
                .sum();
        if (bytes > ReleaseWrite.BYTES_MAX) {
            throw new ConfigWriteException(
                    ConfigFailureReason.TOO_LARGE,
                    "a review request must fit in one release of " + ReleaseWrite.BYTES_MAX
                            + " bytes including history, but requires " + bytes
                            + " bytes; save fewer drafts at a time");
        }
    }
}
