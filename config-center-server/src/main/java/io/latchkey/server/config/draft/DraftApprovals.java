package io.latchkey.server.config.draft;

import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.release.Approval;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Decides whether drafts are approved, given the users at the time of publishing. It reads all users, so it is slow. */
public final class DraftApprovals {
    private DraftApprovals() {}

    /** Returns the review of drafts that are published together. */
    public static Approval of(DataTree tree, List<Draft> drafts) {
        return Approval.of(
                drafts.stream().map(Draft::person),
                drafts.stream().flatMap(draft -> draft.approvers().stream()),
                describeMissing(tree, drafts).isEmpty());
    }

    /** Describes the approvals that the drafts still need, or returns an empty string. */
    public static KeyedMessage describeMissing(DataTree tree, List<Draft> drafts) {
        AccessPolicy policy = new AccessStore().of(tree);
        LinkedIdentities persons = LinkedIdentities.of(tree, policy);
        return describeMissing(
                policy,
                drafts.stream()
                        .map(draft -> draft.withDistinctApprovers(persons))
                        .toList());
    }

    /** As {@link #describeMissing(DataTree, List)}, for drafts whose approvers are known to be distinct people. */
    public static KeyedMessage describeMissing(AccessPolicy policy, List<Draft> drafts) {
        Map<String, List<KeyedMessage.Mention>> keys = new TreeMap<>();
        for (Draft draft : drafts) {
            int more = draft.missingApprovals(policy);
            String need = !draft.isByProgram(policy)
                    ? "the current drafts for %s are not approved; a user other than their last author must approve them"
                    : more > 1
                            ? "the drafts for %s were written by a service account and require two approvals"
                            : "the drafts for %s were written by a service account and require one more approval";
            if (more > 0) {
                keys.computeIfAbsent(need, any -> new ArrayList<>())
                        .add(new KeyedMessage.Mention(
                                draft.key().key(), "'" + draft.key().key() + "'"));
            }
        }
        KeyedMessage message = KeyedMessage.EMPTY;
        for (Map.Entry<String, List<KeyedMessage.Mention>> entry : keys.entrySet()) {
            String[] around = entry.getKey().split("%s", 2);
            message = message.text((message.isEmpty() ? "" : "; ") + around[0])
                    .keys(entry.getValue(), Integer.MAX_VALUE)
                    .text(around[1]);
        }
        return message;
    }
}
