package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.KeyName;
import java.util.List;
import java.util.stream.Stream;

/** A policy of the namespace that rejects a change, as reported by a dry run. */
enum Obstacle {
    REVIEW("reviewNeeded", "requires a review; save these values as drafts and get them approved"),
    ROLLOUT("rolloutNeeded", "requires a rollout; publish these values as one");

    final String field;
    private final String advice;

    Obstacle(String field, String advice) {
        this.field = field;
        this.advice = advice;
    }

    static List<Obstacle> of(boolean reviewNeeded, boolean rolloutNeeded) {
        return Stream.of(values())
                .filter(each -> each == REVIEW ? reviewNeeded : rolloutNeeded)
                .toList();
    }

    String describe(KeyName target) {
        return target.namespace() + ": " + advice + ", or add --override -m 'reason'";
    }
}
