package io.latchkey.server.api.rollout;

import java.util.List;

/** How many of the connected instances each step reaches, including those of earlier steps. Gates are omitted. */
public record Reach(int total, boolean firstStepReachesAll, List<Step> steps) {
    public record Step(String step, int instances, List<Application> applications) {}

    public record Application(String application, int instances, int total) {}
}
