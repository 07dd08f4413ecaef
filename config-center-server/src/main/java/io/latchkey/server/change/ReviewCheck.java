package io.latchkey.server.change;

import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftApprovals;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.config.effect.Effect;
import io.latchkey.server.config.effect.PendingChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides whether the effects of a change are covered by approvals, in a namespace that requires review. */
final class ReviewCheck {
    private ReviewCheck() {}

    /** Returns whether an instance receives the value without a further request. */
    static boolean isReviewed(Effect effect) {
        return switch (effect.kind()) {
            case PUBLISH, RESTORE, EXPOSE, SCHEDULE -> true;
            case STAGE -> false;
        };
    }

    /** Returns what is missing, or null if every value comes from an approved draft, gray release or schedule. */
    static @Nullable KeyedMessage missingApproval(ChangeEffects change) {
        List<Draft> drafts = new ArrayList<>(0);
        for (Effect effect :
                change.effects().stream().filter(ReviewCheck::isReviewed).toList()) {
            PendingChange source = effect.source();
            if (source == null) {
                return KeyedMessage.of(advice(effect.kind()));
            } else if (source.kind() == PendingChange.Kind.DRAFT) {
                drafts.add(
                        Objects.requireNonNull(new DraftStore(change.before(), source.namespace()).get(effect.key())));
            } else if (!source.provenance().approval().approved()) {
                return KeyedMessage.of(
                        (source.kind() == PendingChange.Kind.ROLLOUT ? "rollout " : "gray release ") + source.name()
                                + " is not approved, and this namespace requires review; abort it and save drafts for review");
            }
        }
        if (drafts.isEmpty()) {
            return null;
        }
        DraftStore store = new DraftStore(change.before(), drafts.get(0).key().namespace());
        KeyedMessage missing = new DraftApprovals(change.before()).describeMissing(store.requestsOf(drafts));
        return missing.isEmpty() ? null : missing;
    }

    /** Explains how to get a change of this kind approved. */
    static String advice(Effect.Kind kind) {
        return "this namespace requires review; nothing was changed. "
                + switch (kind) {
                    case PUBLISH, RESTORE, STAGE -> "Save a draft, have another user approve it, and publish it";
                    case EXPOSE, SCHEDULE ->
                        "Save drafts with gray release rules or a plan, have another user approve them, and publish them";
                }
                + ". Users with administer permission can bypass review";
    }
}
