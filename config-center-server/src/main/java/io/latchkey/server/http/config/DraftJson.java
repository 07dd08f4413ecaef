package io.latchkey.server.http.config;

import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The API form of drafts, for one caller. Not thread-safe. */
final class DraftJson {
    private final ConfigTree config;
    private final AuthenticatedCaller caller;
    private @Nullable LinkedIdentities persons;

    DraftJson(ConfigTree config, AuthenticatedCaller caller) {
        this.config = config;
        this.caller = caller;
    }

    Stream<Draft> readable(String namespace) {
        return new DraftStore(config.tree(), namespace).all().stream().filter(draft -> caller.canReadKey(draft.key()));
    }

    /** Omits the caller's actions, so that it can run on an event loop. */
    JsonObject receipt(Draft draft) {
        AccessPolicy policy = caller.policy();
        int missing = draft.missingApprovals(policy);
        int now = config.liveVersion(draft.key());
        JsonObject json = new JsonObject()
                .put("namespace", draft.key().namespace())
                .put("key", draft.key().key())
                .put("version", draft.version())
                .put("request", draft.request())
                .put("kind", draft.isDeletion() ? "DELETE" : "PUT")
                .put("author", draft.author())
                .put("comment", draft.comment())
                .put("timeMs", draft.timeMs())
                .put("base", draft.base())
                .put("live", now)
                .put("outdated", now != draft.base())
                .put("byProgram", draft.isByProgram(policy))
                .put("approvalsMissing", isReviewed(draft) ? missing : 0)
                .put("approvedBy", missing == 0 ? String.join(", ", draft.approvers()) : null);
        DraftStore.Declined declined = new DraftStore(config.tree(), draft.key().namespace()).declined(draft.key());
        if (declined != null) {
            json.put("declined", new JsonObject().put("by", declined.person()).put("comment", declined.reason()));
        }
        JsonObject plan = draft.plan();
        if (plan != null) {
            return json.put("plan", plan);
        }
        JsonObject audience = draft.audience();
        return audience == null ? json : json.put("first", audience);
    }

    /** May read all users, so it must not run on an event loop. */
    JsonObject summary(Draft draft) {
        return receipt(draft).put("actions", actions(draft));
    }

    /** Includes the proposed and the published value. */
    JsonObject detail(Draft draft, ConfigReader reader) {
        return summary(draft)
                .put("before", ApiJson.value(reader.published(draft.key())))
                .put("after", ApiJson.value(reader.value(draft)));
    }

    private boolean isReviewed(Draft draft) {
        return NamespaceSettings.reviewingNamespace(config.tree(), draft.key().namespace()) != null;
    }

    private JsonArray actions(Draft draft) {
        JsonArray actions = new JsonArray();
        String namespace = draft.key().namespace();
        if (!caller.isAllowed(Action.WRITE, Resource.key(namespace, draft.key().key()))) {
            return actions;
        }
        boolean reviewed = isReviewed(draft);
        boolean waiting = reviewed && draft.missingApprovals(caller.policy()) > 0;
        boolean current = config.liveVersion(draft.key()) == draft.base();
        if (reviewed
                && caller.identity().kind() == Identity.IdentityType.USER
                && !DraftRoutes.isProgram(caller)
                && !isCaller(draft.person())) {
            if (waiting && current && draft.approvers().stream().noneMatch(this::isCaller)) {
                actions.add("approve");
            }
            actions.add("decline");
        }
        if (current && !waiting) {
            actions.add("publish");
        } else if (current && caller.isAllowed(Action.ADMINISTER, Resource.namespace(namespace))) {
            actions.add("override");
        }
        return actions.add("discard");
    }

    private boolean isCaller(String person) {
        if (persons == null) {
            persons = LinkedIdentities.of(config.tree(), caller.policy());
        }
        return persons.areSame(person, DraftRoutes.person(caller));
    }
}
