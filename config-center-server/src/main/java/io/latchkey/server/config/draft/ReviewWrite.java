package io.latchkey.server.config.draft;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Approves or declines the requests of the reviewed drafts. An approval takes effect once the reviewer has listed every draft of the same revision, in one
 * call or several, and then replaces a decline. Declining any draft removes all approvals of its request.
 *
 * @param person the authenticated reviewer
 * @param objection the reason for declining, or null to approve
 */
public record ReviewWrite(
        String namespace,
        List<DraftVersion> seen,
        String person,
        @Nullable String objection) implements DraftWrite {
    /** The number of unfinished approvals that a draft retains. */
    private static final int PARTIAL_MAX = 10;

    @Override
    public Collection<String> keys(ConfigTree config) {
        return seen.stream().map(one -> one.key().key()).toList();
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        List<Draft> drafts = new ArrayList<>();
        for (DraftVersion one : seen) {
            Draft draft = DraftTransaction.required(config, one.key());
            // An approval never applies to "any" version.
            DraftTransaction.requireVersion(one.key(), draft, Math.max(0, one.version()));
            drafts.add(draft);
        }
        Set<ConfigKey> listed = ReviewRequest.keys(drafts);
        DraftApprovals approvals = new DraftApprovals(config.tree());
        DraftTransaction transaction = new DraftTransaction(config);
        transaction.requireNoneEnded();
        for (ReviewRequest request : new DraftStore(config.tree(), namespace).requestsOf(drafts)) {
            request.drafts().forEach(transaction::requireUnchanged);
            if (objection == null) {
                approve(request, listed, approvals, transaction);
            } else {
                requireOtherPerson(request, approvals, "decline");
                DraftReview declined = new DraftReview(
                        List.of(), List.of(), new DraftReview.Declined(person, objection), request.revision(), 0);
                request.drafts().forEach(draft -> transaction.putReview(draft, declined));
            }
        }
        return new WritePlan(transaction.requests());
    }

    private void approve(
            ReviewRequest request, Set<ConfigKey> listed, DraftApprovals approvals, DraftTransaction transaction) {
        if (!approvals.mayReview(person, request)) {
            throw new ConfigWriteException(
                    ConfigFailureReason.NOT_ALLOWED,
                    "permission denied: approving review request " + request.id()
                            + " requires read and write permission on all of its keys");
        }
        requireOtherPerson(request, approvals, "approve");
        List<Draft.Author> authors = request.authors();
        int required = approvals.required(authors);
        boolean whole = request.except(listed).stream().allMatch(draft -> {
            DraftReview review = request.review(draft);
            return (review.partial().contains(person) || review.approvers().contains(person))
                    && approvals.counts(person, draft.key(), review.zxid());
        });
        for (Draft draft : request.drafts()) {
            if (whole || listed.contains(draft.key())) {
                DraftReview was = request.review(draft);
                List<String> approvers = approvals.counted(was.approvers(), draft, authors);
                List<String> partial = approvals.counted(was.partial(), draft, authors);
                DraftReview now = whole
                        ? new DraftReview(
                                withReviewer(approvers, required, approvals),
                                withoutReviewer(partial, approvals),
                                null,
                                request.revision(),
                                0)
                        : new DraftReview(
                                approvers,
                                withReviewer(partial, PARTIAL_MAX, approvals),
                                was.declined(),
                                request.revision(),
                                0);
                transaction.putReview(draft, now);
            }
        }
    }

    private List<String> withoutReviewer(List<String> users, DraftApprovals approvals) {
        return users.stream().filter(user -> !approvals.areSame(user, person)).toList();
    }

    /** The earliest users are dropped if there are more than {@code max}. */
    private List<String> withReviewer(List<String> users, int max, DraftApprovals approvals) {
        List<String> all = new ArrayList<>(withoutReviewer(users, approvals));
        all.add(person);
        return all.subList(Math.max(0, all.size() - max), all.size());
    }

    private void requireOtherPerson(ReviewRequest request, DraftApprovals approvals, String verb) {
        for (Draft.Author author : request.authors()) {
            if (approvals.areSame(author.person(), person)) {
                String other = !author.name().equals(author.person())
                        ? " (" + author.person() + " created the token that wrote it)"
                        : author.person().equals(person) ? "" : " (" + author.person() + " is the same person as you)";
                throw new ConfigWriteException(
                        ConfigFailureReason.REVIEW_NEEDED,
                        "you cannot " + verb + " your own draft" + other
                                + ", or a review request that you have changed; another user must " + verb + " request "
                                + request.id());
            }
        }
    }
}
