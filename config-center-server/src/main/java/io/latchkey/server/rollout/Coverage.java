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
 * How a rollout treats each application. The {@link Census} decides that before any instance has the values, and
 * afterwards only a user can excuse an application.
 *
 * @param treatments by application, truncated like the lists in {@link Canaries}
 * @param closed whether they list every required application
 * @param blocking the applications that caused the latest automatic pause
 * @param unverified whether the rollout has continued without the evidence that it would otherwise require
 */
public record Coverage(Map<String, Treatment> treatments, boolean closed, List<String> blocking, boolean unverified) {
    public static final Coverage NONE = new Coverage(Map.of(), false, List.of(), false);

    public Coverage {
        Map<String, Treatment> kept = new TreeMap<>(treatments);
        kept.keySet().retainAll(Set.copyOf(Canaries.bounded(treatments.keySet())));
        closed &= kept.size() == treatments.size();
        treatments = Collections.unmodifiableMap(kept);
        blocking = Canaries.bounded(blocking);
    }

    /** Unless the list is closed, an application that it lacks is required for as long as it has processes or canaries. */
    public Treatment of(String application) {
        return treatments.getOrDefault(application, closed ? Treatment.OPTIONAL : Treatment.REQUIRED);
    }

    /** Returns the applications that are required even if they have no processes. */
    List<String> required() {
        return treatments.keySet().stream().filter(name -> of(name).required()).toList();
    }

    Coverage withTreatments(Map<String, Treatment> next) {
        return new Coverage(next, closed, blocking, unverified);
    }

    /** Returns the coverage with which the first step starts. */
    Coverage closedWith(List<String> required, boolean anyMissing) {
        return new Coverage(
                treatments, treatments.keySet().containsAll(required), List.of(), required.isEmpty() || anyMissing);
    }

    Coverage blockedBy(List<String> applications) {
        return new Coverage(treatments, closed, applications, unverified);
    }

    /** @param unobserved whether no application gives evidence, so that there is none to excuse */
    Coverage afterResume(boolean unobserved) {
        Map<String, Treatment> next = new HashMap<>(treatments);
        blocking.forEach(name -> next.put(name, of(name).excused()));
        return new Coverage(next, closed, List.of(), unverified || unobserved || !blocking.isEmpty());
    }

    JsonObject json() {
        JsonObject roles = new JsonObject();
        treatments.forEach((application, treatment) -> roles.put(application, treatment.role()));
        return new JsonObject()
                .put("roles", roles)
                .put("closed", closed)
                .put("blocking", new JsonArray(blocking))
                .put("unverified", unverified);
    }

    static Coverage decode(JsonObject json) {
        Map<String, Treatment> treatments = new HashMap<>();
        for (Map.Entry<String, Object> role : json.getJsonObject("roles", new JsonObject())) {
            if (!role.getValue().equals("undecided")) {
                treatments.put(role.getKey(), Treatment.ofRole((String) role.getValue()));
            }
        }
        return new Coverage(
                treatments,
                json.getBoolean("closed", false),
                RolloutStore.strings(json, "blocking"),
                json.getBoolean("unverified", false));
    }
}
