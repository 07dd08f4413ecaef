package io.latchkey.server.config.draft;

import io.latchkey.server.config.Approval;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides which approvals count, given the users of one tree. It reads all users, so it must not run on an event loop. */
public final class DraftApprovals {
    private final DataTree tree;
    private final AccessPolicy policy;
    private final LinkedIdentities persons;

    /**
     * The approvals of a request.
     *
     * @param byProgram whether a service account is among its authors
     * @param missing the number of approvals still required
     */
    public record Status(boolean byProgram, List<String> approvers, int missing) {}

    public DraftApprovals(DataTree tree) {
        this(tree, AccessStore.read(tree));
    }

    public DraftApprovals(DataTree tree, AccessPolicy policy) {
        this.tree = tree;
        this.policy = policy;
        this.persons = LinkedIdentities.of(tree, policy);
    }

    /** Returns the review of drafts that are published together. Part of a request is never approved. */
    public static Approval of(DataTree tree, List<Draft> drafts) {
        List<ReviewRequest> requests = new DraftStore(tree, drafts.get(0).key().namespace()).requestsOf(drafts);
        boolean whole =
                requests.stream().mapToInt(request -> request.drafts().size()).sum() == drafts.size();
        return Approval.of(
                drafts.stream().flatMap(Draft::authors).map(Draft.Author::person),
                drafts.stream().flatMap(draft -> draft.review().approvers().stream()),
                whole && new DraftApprovals(tree).describeMissing(requests).isEmpty());
    }

    /**
     * Returns whether a user can still vouch for a key.
     *
     * @param approvedZxid a transaction at which the approver existed; a user created later only has the same name
     */
    public boolean counts(String approver, ConfigKey key, long approvedZxid) {
        ZNode user = tree.node(AccessStore.USERS + "/" + approver);
        return user != null && user.czxid() <= approvedZxid && mayReview(approver, key);
    }

    /** Returns whether a user may read and write every key of the request. */
    public boolean mayReview(String user, ReviewRequest request) {
        return request.drafts().stream().allMatch(draft -> mayReview(user, draft.key()));
    }

    private boolean mayReview(String user, ConfigKey key) {
        return Stream.of(Action.READ, Action.WRITE)
                .allMatch(action -> policy.decide(Identity.user(user), action, Resource.key(key.namespace(), key.key()))
                        .allowed());
    }

    public boolean areSame(String one, String other) {
        return persons.areSame(one, other);
    }

    /** Returns the number of approvals required for two people to have agreed. */
    int required(List<Draft.Author> authors) {
        return authors.stream().anyMatch(author -> author.isProgram(policy)) ? 2 : 1;
    }

    /** Returns the users in a draft's review who count: one per person, and none who turns out to be an author. */
    List<String> counted(List<String> users, Draft draft, List<Draft.Author> authors) {
        List<String> counted = new ArrayList<>();
        for (String user : users) {
            if (counts(user, draft.key(), draft.review().zxid())
                    && authors.stream().noneMatch(author -> areSame(author.person(), user))
                    && counted.stream().noneMatch(other -> areSame(other, user))) {
                counted.add(user);
            }
        }
        return counted;
    }

    /** Earlier releases store approvals of single keys, so a request is as approved as its least approved draft. */
    public Status status(ReviewRequest request) {
        List<Draft.Author> authors = request.authors();
        int required = required(authors);
        List<String> fewest = request.drafts().stream()
                .map(draft -> counted(request.review(draft).approvers(), draft, authors))
                .min(Comparator.comparingInt(List::size))
                .orElseThrow();
        return new Status(required > 1, fewest, Math.max(0, required - fewest.size()));
    }

    /** Describes the approvals that the requests still need. The message is empty if they need none. */
    public KeyedMessage describeMissing(List<ReviewRequest> requests) {
        Map<String, List<Draft>> waiting = new TreeMap<>();
        for (ReviewRequest request : requests) {
            Status status = status(request);
            String need = !status.byProgram()
                    ? " are not approved; a user other than their authors must approve all drafts of their review request"
                    : " were written by a service account and require "
                            + (status.missing() > 1 ? "two approvals" : "one more approval");
            if (status.missing() > 0) {
                waiting.computeIfAbsent(need, any -> new ArrayList<>()).addAll(request.drafts());
            }
        }
        KeyedMessage message = KeyedMessage.EMPTY;
        for (Map.Entry<String, List<Draft>> entry : waiting.entrySet()) {
            message = message.text((message.isEmpty() ? "" : "; ") + "the current drafts for ")
                    .keys(ReviewRequest.mentions(entry.getValue()), ReviewRequest.KEYS_IN_MESSAGE_MAX)
                    .text(entry.getKey());
        }
        return message;
    }
}
