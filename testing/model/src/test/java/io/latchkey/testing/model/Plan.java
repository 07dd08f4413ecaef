package io.latchkey.testing.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/**
 * How and when a change is published.
 *
 * @param steps empty for a scheduled release
 * @param exclude the applications from which no evidence is required
 * @param atMs the start time, or 0 for now
 */
record Plan(
        List<String> steps,
        int holdMs,
        boolean pausesOnHarm,
        List<String> exclude,
        boolean allowsUnverified,
        long atMs) {
    static final String GATE = "gate";
    static final Plan DEFAULT = new Plan(List.of("1", "25%", "all"), 300_000, false, List.of(), false, 0);

    private static final List<List<String>> STEPS = List.of(
            List.of("all"),
            List.of("all"),
            List.of("1", "all"),
            List.of("1", "all"),
            List.of("2", "all"),
            List.of("50%", "all"),
            List.of("1", "2", "all"),
            List.of("1", GATE, "all"),
            List.of("1", GATE, "all"),
            List.of("2", GATE, "all"),
            List.of("1", GATE, "2", "all"),
            List.of("1", "2", GATE, "all"));

    /** Returns a plan with steps that starts now. */
    static Plan withSteps(Random random) {
        return new Plan(
                Run.pick(random, STEPS),
                random.nextInt(4) == 0 ? 2_000 : 1_000,
                random.nextInt(5) == 0,
                random.nextInt(3) > 0 ? List.of() : List.of(Run.pick(random, List.of(Instance.APPLICATION, "batch"))),
                random.nextInt(4) == 0,
                0);
    }

    static Plan release(long atMs) {
        return new Plan(List.of(), 1_000, false, List.of(), false, atMs);
    }

    Plan at(long otherMs) {
        return new Plan(steps, holdMs, pausesOnHarm, exclude, allowsUnverified, otherMs);
    }

    /** Returns this plan with one field of the {@link #json} taken from another. */
    Plan inherit(String field, Plan from) {
        return new Plan(
                field.equals("steps") ? from.steps : steps,
                field.equals("holdMs") ? from.holdMs : holdMs,
                field.equals("onHarm") ? from.pausesOnHarm : pausesOnHarm,
                field.equals("exclude") ? from.exclude : exclude,
                field.equals("allowUnverified") ? from.allowsUnverified : allowsUnverified,
                atMs);
    }

    JsonObject json() {
        JsonObject json = new JsonObject()
                .put("steps", new JsonArray(steps))
                .put("holdMs", holdMs)
                .put("onHarm", pausesOnHarm ? "pause" : "rollback")
                .put("allowUnverified", allowsUnverified)
                .put("exclude", new JsonArray(exclude));
        return atMs == 0 ? json : json.put("at", Instant.ofEpochMilli(atMs).toString());
    }

    /** Compares the plan in a response, apart from its time. */
    void verify(JsonObject actual, String what) {
        Invariant.OUTCOMES.checkEquals(steps, actual.getJsonArray("steps").getList(), "the steps of " + what);
        if (!steps.isEmpty()) {
            Invariant.OUTCOMES.checkEquals(
                    List.of(holdMs, pausesOnHarm, allowsUnverified, exclude),
                    List.of(
                            actual.getInteger("holdMs"),
                            actual.getString("onHarm").equals("pause"),
                            actual.getBoolean("allowUnverified", false),
                            actual.getJsonArray("exclude", new JsonArray()).getList()),
                    "the hold, pause on harm, allow unverified and exclusions of " + what);
        }
    }

    List<String> sizes() {
        return steps.stream().filter(step -> !step.equals(GATE)).toList();
    }

    /** Returns the number of steps before the gate, or -1 if there is none. No generated plan has several. */
    private int gate() {
        return steps.indexOf(GATE);
    }

    boolean isAtLeastAsStrictAs(Plan required) {
        return holdMs >= required.holdMs
                && (!pausesOnHarm || required.pausesOnHarm)
                && (!allowsUnverified || required.allowsUnverified)
                && required.exclude.containsAll(exclude)
                && isWithinLimit(sizes(), required.sizes())
                && (required.gate() < 0 || keepsGateOf(required));
    }

    /** The gate must follow as many steps, and precede every larger one. The steps after it must remain too. */
    private boolean keepsGateOf(Plan required) {
        return gate() >= required.gate()
                && isWithinLimit(steps.get(gate() - 1), required.steps.get(required.gate() - 1))
                && isWithinLimit(
                        steps.subList(gate() + 1, steps.size()),
                        required.steps.subList(required.gate() + 1, required.steps.size()));
    }

    private static boolean isWithinLimit(List<String> sizes, List<String> limits) {
        for (int i = 0; i < limits.size(); i++) {
            if (i >= sizes.size() || !isWithinLimit(sizes.get(i), limits.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** A number and a percentage are comparable only if the result is the same for every number of instances. */
    private static boolean isWithinLimit(String size, String limit) {
        return limit.equals("all")
                || size.equals("1")
                || (!size.equals("all")
                        && size.endsWith("%") == limit.endsWith("%")
                        && Integer.parseInt(size.replace("%", "")) <= Integer.parseInt(limit.replace("%", "")));
    }
}
