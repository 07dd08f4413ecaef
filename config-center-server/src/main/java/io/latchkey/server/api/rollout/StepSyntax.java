package io.latchkey.server.api.rollout;

import java.util.ArrayList;
import java.util.List;

/** The syntax of the steps in a plan. Stored plans are not subject to it. */
public final class StepSyntax {
    private static final int STEPS_MAX = 10;

    private StepSyntax() {}

    /**
     * Returns the steps, ending with one that selects all instances.
     *
     * @throws IllegalArgumentException if they are invalid
     */
    public static List<String> complete(List<String> texts) {
        int instances = 0;
        int percent = 0;
        String previous = "gate";
        for (String text : texts) {
            String step = text.equals("all") ? "100%" : text;
            boolean percentage = step.endsWith("%");
            if (!step.matches("gate|100%|[1-9]\\d?%|[1-9]\\d{0,5}")) {
                throw new IllegalArgumentException(
                        "a step must be a number of instances, a percentage from 1% to 100%, 'gate' or 'all', but is '"
                                + text + "'");
            } else if (percent == 100) {
                throw new IllegalArgumentException("steps must increase, but '" + text + "' follows '" + previous
                        + "', which selects all instances");
            } else if (text.equals("gate") && previous.equals("gate")) {
                throw new IllegalArgumentException(
                        "a gate must follow a step that selects instances, as in 1,gate,all");
            } else if (!text.equals("gate")) {
                int amount = Integer.parseInt(step.replace("%", ""));
                int earlier = percentage ? percent : instances;
                if (amount <= earlier) {
                    throw new IllegalArgumentException(
                            "steps must increase, but '" + text + "' follows '" + earlier + (percentage ? "%'" : "'"));
                }
                percent = percentage ? amount : percent;
                instances = percentage ? instances : amount;
            }
            previous = text;
        }
        List<String> steps = new ArrayList<>(texts);
        if (percent < 100) {
            steps.add("all");
        }
        if (steps.size() > STEPS_MAX) {
            throw new IllegalArgumentException(
                    "a rollout must not have more than " + STEPS_MAX + " steps, including 'all'");
        }
        return steps;
    }
}
