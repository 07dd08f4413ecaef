package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.Ping;

/**
 * Confirms that a quorum still follows this leader. A server that responds has not yet promised a later epoch, so
 * anything a later leader commits is committed after the request. One round serves all waiting callers.
 */
final class QuorumConfirmation {
    private final Zab zab;
    private final Learners learners;
    private long asked;
    private long confirmed;

    QuorumConfirmation(Zab zab, Learners learners) {
        this.zab = zab;
        this.learners = learners;
    }

    /** Returns the round to include in pings. */
    long round() {
        return asked;
    }

    /** Starts a round by pinging all voters, and returns its number. */
    long ask() {
        asked++;
        for (Learner l : learners) {
            if (l.isUpToDate() && l.isVoter()) {
                zab.out.send(l.id, new Ping(l.bond(), asked));
            }
        }
        report();
        return asked;
    }

    void onAnswer(Learner l, Ping answer) {
        Invariants.that(answer.round() <= asked, "a confirmation matches an outstanding request");
        if (l.isUpToDate()) {
            l.confirm(answer.round());
            report();
        }
    }

    private void report() {
        long round = learners.confirmedRound(asked);
        if (round > confirmed) {
            confirmed = round;
            zab.out.confirmed(round);
        }
    }
}
