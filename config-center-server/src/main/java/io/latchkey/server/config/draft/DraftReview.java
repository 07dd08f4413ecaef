package io.latchkey.server.config.draft;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The review of a request, as one of its drafts stores it.
 *
 * @param approvers the users who have approved the whole request, the latest last
 * @param partial the users who have approved this draft, but not yet all others
 * @param declined null unless the latest review declined the request
 * @param revision the {@link ReviewRequest#revision} that was reviewed; empty if an earlier release stored the review
 * @param zxid the transaction that stored the review, or 0
 */
public record DraftReview(
        List<String> approvers,
        List<String> partial,
        @Nullable Declined declined,
        String revision,
        long zxid) {
    public static final DraftReview NONE = new DraftReview(List.of(), List.of(), null, "", 0);

    /** A reviewer's rejection of a request. */
    public record Declined(String person, String reason) {}

    public DraftReview {
        approvers = List.copyOf(approvers);
        partial = List.copyOf(partial);
    }
}
