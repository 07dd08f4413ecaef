package io.latchkey.server.rollout;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which applications must give evidence. The {@link Census} decides that before any instance has the values, and
 * afterwards only a user can excuse an application.
 *
 * @param roles by application, truncated like the lists in {@link Canaries}
 * @param closed whether the roles list every required application
 * @param blocking the applications that caused the latest automatic pause
 * @param unverified whether the rollout has continued without the evidence that it would otherwise require
 */
public record Coverage(Map<String, Role> roles, boolean closed, List<String> blocking, boolean unverified) {
    static final Coverage NONE = new Coverage(Map.of(), false, List.of(), false);

    /** The external names are stored. A rejection counts in every role. */
    public enum Role {
        REQUIRED,
        /** Required for as long as it has processes or canaries. Earlier releases record no roles. */
        UNDECIDED,
        /** A short job, or an application that was not running. */
        UNSTEADY,
        /** A crash counts only if the process started with the values, and causes a pause instead of a rollback. */
        CRASHING,
        UNOBSERVABLE,
        EXCLUDED,
        /** A user has resumed the rollout without its evidence. */
        EXCUSED,
        /** It was {@link #CRASHING}, and a user has accepted that it still does. */
        STILL_CRASHING;

        boolean wasCrashing() {
            return this == CRASHING || this == STILL_CRASHING;
        }
    }

    public Coverage {
        Map<String, Role> kept = new TreeMap<>(roles);
        kept.keySet().retainAll(Set.copyOf(Canaries.bounded(roles.keySet())));
        closed &= kept.size() == roles.size();
        roles = Collections.unmodifiableMap(kept);
        blocking = Canaries.bounded(blocking);
    }

    Role roleOf(String application) {
        return roles.getOrDefault(application, closed ? Role.UNSTEADY : Role.UNDECIDED);
    }

    Coverage withRoles(Map<String, Role> next) {
        return new Coverage(next, closed, blocking, unverified);
    }

    /** Returns the coverage with which the first step starts. */
    Coverage closedWith(List<String> required, boolean anyMissing) {
        return new Coverage(roles, roles.keySet().containsAll(required), List.of(), required.isEmpty() || anyMissing);
    }

    Coverage blockedBy(List<String> applications) {
        return new Coverage(roles, closed, applications, unverified);
    }

    /** @param unproven whether the resume forgoes evidence even if it excuses no application */
    Coverage afterResume(boolean unproven) {
        Map<String, Role> next = new HashMap<>(roles);
        blocking.forEach(name -> next.put(name, roleOf(name).wasCrashing() ? Role.STILL_CRASHING : Role.EXCUSED));
        return new Coverage(next, closed, List.of(), unverified || unproven || !blocking.isEmpty());
    }

    JsonObject json() {
        JsonObject names = new JsonObject();
        roles.forEach((application, role) -> names.put(application, EnumNames.of(role)));
        return new JsonObject()
                .put("roles", names)
                .put("closed", closed)
                .put("blocking", new JsonArray(blocking))
                .put("unverified", unverified);
    }

    static Coverage decode(JsonObject json) {
        JsonObject names = json.getJsonObject("roles", new JsonObject());
        Map<String, Role> roles = new HashMap<>();
        names.fieldNames().forEach(name -> roles.put(name, EnumNames.parse(Role.class, names.getString(name))));
        return new Coverage(
                roles,
                json.getBoolean("closed", false),
                RolloutStore.strings(json, "blocking"),
                json.getBoolean("unverified", false));
    }
}
