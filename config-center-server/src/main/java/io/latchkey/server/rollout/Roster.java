package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.EnumNames;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a rollout must remember about one application to account for its canaries. A canary that exits leaves a vacancy,
 * which a new process or a replacement canary must fill. Counts survive a leader change, whereas exits may go unseen.
 *
 * @param expected how many processes the application would have if no canary had exited
 * @param writtenOff how many of these were replaced by other instances, or accepted as gone by a user
 * @param replacements how many instances were selected in this step beyond its size
 * @param hasCanary whether it has had a canary  in this step
 * @param processes how many processes share the name of each canary, if there should be several
 * @param loss the most suspicious exit of a canary in this step
 */
record Roster(
        int expected, int writtenOff, int replacements, boolean hasCanary, Map<String, Integer> processes, Loss loss) {
    /** The external names are stored. */
    enum Loss {
        NONE,
        /** It had applied the values, so canaries that override them do not represent the application. */
        AFTER_APPLYING,
        /** It never acknowledged the values, so its exit is not taken for scaling in either. */
        ON_RECEIPT
    }

    /** The replacement canaries that one step may select in one application. */
    static final int REPLACEMENTS_MAX = 2;

    static final Roster EMPTY = new Roster(0, 0, 0, false, Map.of(), Loss.NONE);

    Roster {
        processes = Map.copyOf(processes);
    }

    /** Returns the unfilled vacancies. The result is negative while new processes wait for their predecessors to exit. */
    int vacancies(int running) {
        return expected - writtenOff - running;
    }

    Roster withCounts(int nowExpected, Map<String, Integer> nowProcesses) {
        return new Roster(nowExpected, writtenOff, replacements, hasCanary, nowProcesses, loss);
    }

    /** @param sortedNames the instances whose processes remain counted */
    Roster retaining(List<String> sortedNames) {
        Map<String, Integer> kept = new HashMap<>(processes);
        return kept.keySet().removeIf(name -> Collections.binarySearch(sortedNames, name) < 0)
                ? withCounts(expected, kept)
                : this;
    }

    Roster withLoss(Loss other) {
        return other.compareTo(loss) > 0
                ? new Roster(expected, writtenOff, replacements, hasCanary, processes, other)
                : this;
    }

    Roster withCanary() {
        return new Roster(expected, writtenOff, replacements, true, processes, loss);
    }

    Roster withReplacements(int instances, int vacanciesFilled) {
        return new Roster(expected, writtenOff + vacanciesFilled, replacements + instances, true, processes, loss);
    }

    /** Returns the roster at the start of a step. Vacancies remain only if a user has accepted the previous step. */
    Roster forNextStep(int running, boolean withCanary) {
        return new Roster(expected, writtenOff + Math.max(0, vacancies(running)), 0, withCanary, processes, Loss.NONE);
    }

    JsonObject json() {
        return new JsonObject()
                .put("expected", expected)
                .put("writtenOff", writtenOff)
                .put("replacements", replacements)
                .put("hasCanary", hasCanary)
                .put("loss", EnumNames.of(loss))
                .put("processes", new JsonObject(new TreeMap<>(processes)));
    }

    static Roster decode(JsonObject json) {
        JsonObject counts = json.getJsonObject("processes");
        return new Roster(
                json.getInteger("expected"),
                json.getInteger("writtenOff"),
                json.getInteger("replacements"),
                json.getBoolean("hasCanary"),
                counts.fieldNames().stream().collect(Collectors.toMap(name -> name, counts::getInteger)),
                EnumNames.parse(Loss.class, json.getString("loss", "none")));
    }
}
