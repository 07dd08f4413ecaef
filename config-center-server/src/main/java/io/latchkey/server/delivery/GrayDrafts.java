package io.latchkey.server.delivery;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWrite;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.Draft;
import io.latchkey.server.config.DraftWrite;
import io.latchkey.server.config.Reviewers;
import io.latchkey.server.config.WritePlan;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Publishes drafts to all clients, or as a gray release if they specify an initial audience. The approval covers
 * the audience, so both cases need the same approval.
 *
 * @param note the author and comment of a gray release
 */
public record GrayDrafts(DraftWrite.Publish publish, Note note) implements ConfigWrite {
    @Override
    public boolean isExpensive() {
        return publish.isExpensive();
    }

    @Override
    public WritePlan plan(ConfigTree center) {
        List<Draft> drafts = publish.publishableDrafts(center);
        GrayWrite.Start start = start(center, drafts);
        if (start == null) {
            return publish.plan(center);
        }
        WritePlan plan = start.plan(center).withRequests(DraftWrite.Publish.removal(center, drafts));
        return new WritePlan(plan.requests(), publish.mark(center), plan.indirectValues());
    }

    /** Returns null if the drafts are published to all clients. */
    private GrayWrite.@Nullable Start start(ConfigTree center, List<Draft> drafts) {
        String first = drafts.get(0).initialAudience();
        for (Draft draft : drafts) {
            if (!draft.initialAudience().equals(first)) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NOT_ACCEPTED,
                        "the drafts for '" + drafts.get(0).key().key() + "' and '"
                                + draft.key().key()
                                + "' have different gray release rules; publish them separately");
            }
        }
        if (first.isEmpty()) {
            return null;
        }
        JsonObject json = new JsonObject(first);
        List<GrayRelease.Item> items = drafts.stream()
                .map(draft -> new GrayRelease.Item(draft.key(), draft.value(), draft.base()))
                .toList();
        AccessPolicy policy = new AccessStore().of(center.tree());
        boolean approved = publish.override() || drafts.stream().allMatch(draft -> draft.missingApprovals(policy) == 0);
        int priority = json.getInteger("priority", 0);
        return new GrayWrite.Start(
                publish.namespace(),
                new GrayRelease(
                        0,
                        GrayTargeting.of(json),
                        priority,
                        note.author(),
                        note.comment(),
                        0,
                        0,
                        approved,
                        Reviewers.of(drafts),
                        items),
                false);
    }
}
