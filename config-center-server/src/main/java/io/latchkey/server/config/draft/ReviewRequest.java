package io.latchkey.server.config.draft;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyedMessage;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Drafts that are reviewed and published as a unit. Each draft stores the ID, so a request exists as long as any of its drafts does.
 *
 * @param drafts at least one, sorted by key
 * @param revision changes whenever a draft is added, rewritten or removed
 */
public record ReviewRequest(String id, List<Draft> drafts, String revision) {
    static final int KEYS_IN_MESSAGE_MAX = 20;

    static ReviewRequest of(List<Draft> drafts) {
        long latest = drafts.stream().mapToLong(Draft::id).max().orElseThrow();
        return new ReviewRequest(drafts.get(0).request(), List.copyOf(drafts), latest + "-" + drafts.size());
    }

    /** Returns all who have contributed to the current revision. None of them may approve it. */
    public List<Draft.Author> authors() {
        return drafts.stream().flatMap(Draft::authors).distinct().toList();
    }

    /** Returns a draft's review if it is for the current revision. */
    DraftReview review(Draft draft) {
        DraftReview review = draft.review();
        return review.revision().isEmpty() || review.revision().equals(revision) ? review : DraftReview.NONE;
    }

    /** Returns null unless the latest review declined the current revision. */
    public DraftReview.@Nullable Declined declined() {
        return drafts.stream()
                .map(draft -> review(draft).declined())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns the drafts of all other keys. */
    List<Draft> except(Set<ConfigKey> keys) {
        return drafts.stream().filter(draft -> !keys.contains(draft.key())).toList();
    }

    static Set<ConfigKey> keys(List<Draft> drafts) {
        return drafts.stream().map(Draft::key).collect(Collectors.toSet());
    }

    static List<KeyedMessage.Mention> mentions(List<Draft> drafts) {
        return drafts.stream()
                .map(draft -> draft.key().key())
                .map(key -> new KeyedMessage.Mention(key, "'" + key + "'"))
                .toList();
    }
}
