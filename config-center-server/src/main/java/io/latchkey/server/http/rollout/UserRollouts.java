package io.latchkey.server.http.rollout;

import io.latchkey.server.api.access.UserInfo;
import io.latchkey.server.api.rollout.EnumNames;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.rollout.RolloutIndex;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists the rollouts that continue after their requester has been disabled or deleted. */
public record UserRollouts(RolloutIndex index) {
    private static final String TOKEN = Identity.token("").id();

    /**
     * Returns the active rollouts and schedules that each user requested, directly or with a token that they created. Those
     * in a namespace that the caller cannot read have no namespace and number. Must not run on an event loop.
     */
    public Map<String, List<UserInfo.ActiveRollout>> activeByUser(
            DataTree tree, AccessPolicy policy, AuthenticatedCaller caller) {
        Map<String, List<UserInfo.ActiveRollout>> byUser = new HashMap<>();
        for (RolloutIndex.Entry entry : index.entries(tree)) {
            if (entry.state().isActive()) {
                String principal = entry.requestedBy();
                String user = principal.startsWith(TOKEN)
                        ? policy.accountablePerson(Identity.token(principal.substring(TOKEN.length())))
                        : principal;
                boolean readable = caller.canReadAnyUnder(Resource.namespace(entry.namespace()));
                byUser.computeIfAbsent(user, any -> new ArrayList<>())
                        .add(new UserInfo.ActiveRollout(
                                EnumNames.of(entry.state()),
                                principal,
                                readable ? entry.namespace() : null,
                                readable ? entry.number() : null));
            }
        }
        return byUser;
    }
}
