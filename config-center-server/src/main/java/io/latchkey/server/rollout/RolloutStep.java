package io.latchkey.server.rollout;

import io.latchkey.server.delivery.GrayTargeting;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One step: a number of instances, a percentage of the connected instances, or a gate. */
public record RolloutStep(int amount, boolean percentage) {
    public static final RolloutStep ALL = new RolloutStep(GrayTargeting.ALL, true);

    /** Pauses the rollout until a user resumes it. It selects no further instances. */
    static final RolloutStep GATE = new RolloutStep(0, false);

    private static final Pattern SYNTAX = Pattern.compile("([1-9]\\d{0,5})(%?)");

    /** @throws IllegalArgumentException if the text is not a step */
    public static RolloutStep parse(String text) {
        if (text.equals("all")) {
            return ALL;
        } else if (text.equals("gate")) {
            return GATE;
        }
        Matcher parts = SYNTAX.matcher(text);
        if (parts.matches()) {
            RolloutStep step = new RolloutStep(
                    Integer.parseInt(parts.group(1)), !parts.group(2).isEmpty());
            if (!step.percentage || step.amount <= GrayTargeting.ALL) {
                return step;
            }
        }
        throw new IllegalArgumentException(
                "a step must be a number of instances, a percentage from 1% to 100%, 'gate' or 'all', but is '" + text
                        + "'");
    }

    /** Reads the result of {@link #toString}. */
    static RolloutStep decode(String text) {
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
