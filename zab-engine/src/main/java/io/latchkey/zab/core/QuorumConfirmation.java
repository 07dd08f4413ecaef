package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.Ping;

/**
 * Finds out whether a quorum still follows this leader. A server that answers has not promised a later epoch yet, so
 * whatever a later leader commits is committed after the question. One round of questions serves all who wait for it.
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

    /** The round that pings of now belong to. */
    long round() {
        return asked;
    }

    /** Asks all voters; the number of the round. */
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
