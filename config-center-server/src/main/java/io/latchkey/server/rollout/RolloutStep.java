package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.StepSyntax;
import io.latchkey.server.delivery.GrayTargeting;

/** One step: a number of instances, a percentage of the connected instances, or a gate. */
public record RolloutStep(int amount, boolean percentage) {
    public static final RolloutStep ALL = new RolloutStep(GrayTargeting.ALL, true);

    /** Pauses the rollout until a user resumes it. It selects no further instances. */
    static final RolloutStep GATE = new RolloutStep(0, false);

    /** Reads a step that {@link StepSyntax} has accepted. */
    public static RolloutStep decode(String text) {
        return text.equals("all")
                ? ALL
                : text.equals("gate")
                        ? GATE
                        : new RolloutStep(Integer.parseInt(text.replace("%", "")), text.endsWith("%"));
    }

    /** Returns how many of these instances the step selects, rounding up. */
    int target(int instances) {
        return percentage ? (int) Math.ceil((double) instances * amount / 100) : Math.min(amount, instances);
    }

    public boolean isGate() {
        return equals(GATE);
    }

    /** Returns whether this step selects at most as many instances as the other, whatever the applications are. */
    boolean isWithin(RolloutStep other) {
        boolean onePerApplication = amount == 1 && !percentage;
        return onePerApplication || other.equals(ALL) || (percentage == other.percentage && amount <= other.amount);
    }

    @Override
    public String toString() {
        return equals(ALL) ? "all" : isGate() ? "gate" : amount + (percentage ? "%" : "");
    }
}
