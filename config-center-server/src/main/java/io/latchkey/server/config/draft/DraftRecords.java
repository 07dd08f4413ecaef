package io.latchkey.server.config.draft;

import io.latchkey.server.config.Approval;
import io.latchkey.server.config.effect.PendingChange;
import io.latchkey.server.config.effect.PendingChange.Step;
import io.latchkey.server.config.effect.PendingStore;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission.Note;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Presents drafts to the controls that apply to all pending values. */
public final class DraftRecords implements PendingStore {
    @Override
    public String root() {
        return DraftStore.ROOT;
    }

    /** The result is never approved, because that depends on the current users; see {@link DraftApprovals}. */
    @Override
    public @Nullable PendingChange compare(DataTree before, DataTree after, String namespace, String name) {
        Draft was = new DraftStore(before, namespace).named(name);
        Draft now = new DraftStore(after, namespace).named(name);
        Draft draft = now == null ? was : now;
        if (draft == null) {
            return null;
        }
        boolean continued = was != null
                && now != null
                && (was.id() == now.id() || DraftStore.recordsDiscard(before, after, DraftStore.path(draft.key())));
        Step step = now == null ? Step.ENDED : continued ? Step.CONTINUED : Step.CREATED;
        return new PendingChange(
                PendingChange.Kind.DRAFT,
                step,
                namespace,
                name,
                continued ? List.of() : List.of(draft.key().key()),
                Collections.singletonMap(draft.key().key(), draft.value()),
                Provenance.of(new Note(draft.author(), draft.comment()), RequestAttribution.SERVER)
                        .with(Approval.of(
                                draft.authors().map(Draft.Author::person), draft.review().approvers().stream(), false)),
                now == null ? "discard" : "draft",
                "",
                false);
    }

    @Override
    public boolean isActive(DataTree tree, String namespace) {
        return new DraftStore(tree, namespace).count() > 0;
    }

    @Override
    public Stream<String> pendingKeys(DataTree tree, String namespace) {
        return new DraftStore(tree, namespace)
                .all().stream().map(draft -> draft.key().key());
    }
}
