package io.latchkey.server.http.rollout;

import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.rollout.EnumNames;
import io.latchkey.server.rollout.RolloutIndex;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;

/** Lists the rollouts that continue after their requester has been disabled or deleted. */
public record UserRollouts(RolloutIndex index) {
    private static final String TOKEN = Identity.token("").id();

    /**
     * Returns the active rollouts and schedules that each user requested, directly or with a token that they created. Those
     * in a namespace that the caller cannot read have no namespace and number. Must not run on an event loop.
     */
    public Map<String, JsonArray> activeByUser(DataTree tree, AccessPolicy policy, AuthenticatedCaller caller) {
        Map<String, JsonArray> byUser = new HashMap<>();
        for (RolloutIndex.Entry entry : index.entries(tree)) {
            if (entry.state().isActive()) {
                String principal = entry.requestedBy();
                String user = principal.startsWith(TOKEN)
                        ? policy.accountablePerson(Identity.token(principal.substring(TOKEN.length())))
                        : principal;
                JsonObject json = new JsonObject()
                        .put("state", EnumNames.of(entry.state()))
                        .put("requestedBy", principal);
                if (caller.canReadAnyUnder(Resource.namespace(entry.namespace()))) {
                    json.put("namespace", entry.namespace()).put("number", entry.number());
                }
                byUser.computeIfAbsent(user, any -> new JsonArray()).add(json);
            }
        }
        return byUser;
    }
}
