package io.latchkey.server.config.namespace;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.ReviewSettings;
import io.latchkey.server.config.RolloutSettings;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Updates a namespace's settings. Disabling or narrowing review requires two people: one requests it, and it takes
 * effect when another requests it too.
 *
 * @param settings the new settings, whose review and rollout fields are ignored
 * @param review whether review is required, or null to leave it unchanged
 * @param overlays see {@link ReviewSettings}; null to leave it unchanged
 * @param rollouts derives the new rollout policy from the current one
 * @param seen the expected settings version per {@link ConfigTree#writeCount}, or -1 for any
 * @param person the authenticated person; empty for a service account
 */
public record NamespaceSettingsWrite(
        String namespace,
        NamespaceSettings settings,
        @Nullable Boolean review,
        @Nullable Boolean overlays,
        UnaryOperator<RolloutSettings> rollouts,
        int seen,
        String person)
        implements ConfigWrite {
    @Override
    public Collection<String> keys(ConfigTree config) {
        return List.of();
    }

    /** May read all users. */
    @Override
    public boolean isExpensive() {
        return true;
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        config.requireNamespace(namespace);
        String path = NamespaceSettings.path(namespace);
        config.requireVersion(path, seen, "the settings of namespace '" + namespace + "'");
        NamespaceSettings now = NamespaceSettings.of(config.tree(), namespace);
        byte[] data = settings.with(
                        agreed(config, now.review(), by.approval().isOverridden()), rollouts.apply(now.rollouts()))
                .encode();
        if (config.tree().node(path) != null) {
            return new WritePlan(List.of(new Request.SetData(path, data, config.writeCount(path) - 1)));
        }
        List<Request> ops = new ArrayList<>(config.createInternalFolders(NamespaceSettings.ROOT));
        ops.add(ConfigTree.createInternalNode(path, data));
        return new WritePlan(ops);
    }

    private ReviewSettings agreed(ConfigTree config, ReviewSettings now, boolean overridden) {
        boolean needed = review == null ? now.needed() : review;
        boolean more = overlays != null ? overlays : !now.needed() || now.overlays();
        boolean isLess = now.needed() && (!needed || (now.overlays() && !more));
        if (!isLess || overridden) {
            return new ReviewSettings(needed, more, "", false);
        } else if (person.isEmpty()) {
            throw new ConfigWriteException(
                    ConfigFailureReason.REVIEW_NEEDED,
                    "disabling review requires requests from two users; sign in as a user, or bypass review with a reason");
        }
        String before = now.endAskedBy();
        String key = Identity.ADMIN_KEY.id(); // The holder of the admin key could be either person.
        boolean isAgreed = !before.isEmpty()
                && !before.equals(key)
                && !person.equals(key)
                && (needed || now.endAsked()) // Requesting one change does not imply agreeing to the other.
                && stillCounts(config.tree(), before)
                && !LinkedIdentities.from(config.tree()).areSame(before, person);
        return isAgreed
                ? new ReviewSettings(needed, more, "", false)
                : new ReviewSettings(true, now.overlays(), person, !needed);
    }

    /** Returns whether the first user could still request the change. A user created since only has the same name. */
    private boolean stillCounts(DataTree tree, String requester) {
        ZNode user = tree.node(AccessStore.USERS + "/" + requester);
        ZNode request = tree.node(NamespaceSettings.path(namespace));
        return user != null
                && request != null
                && user.czxid() <= request.mzxid()
                && AccessStore.read(tree)
                        .decide(Identity.user(requester), Action.ADMINISTER, Resource.namespace(namespace))
                        .allowed();
    }
}
