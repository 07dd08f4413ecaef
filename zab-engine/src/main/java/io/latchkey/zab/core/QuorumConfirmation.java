package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.Ping;

/**
 * Confirms that a quorum still follows this leader. A server that responds has not yet promised a later epoch, so
 * anything a later leader commits is committed after the request. One round serves all waiting callers.
 */
final class QuorumConfirmation {
    private final Zab zab;
    private final Learners learners;
    private long requestedRound;
    private long confirmed;

    QuorumConfirmation(Zab zab, Learners learners) {
        this.zab = zab;
        this.learners = learners;
    }

    /** Returns the round to include in pings. */
    long round() {
        return requestedRound;
    }

    /** Starts a round by pinging all voters, and returns its number. */
    long startRound() {
        requestedRound++;
        for (Learner l : learners) {
            if (l.isUpToDate() && l.isVoter()) {
                zab.out.send(l.id, new Ping(l.followerSession(), requestedRound));
            }
        }
        report();
        return requestedRound;
    }

    void onResponse(Learner l, Ping response) {
        Invariants.that(response.round() <= requestedRound, "a confirmation matches an outstanding request");
        if (l.isUpToDate()) {
            l.confirm(response.round());
            report();
        }
    }

    private void report() {
        long round = learners.confirmedRound(requestedRound);
        if (round > confirmed) {
            confirmed = round;
            zab.out.confirmed(round);
        }
    }
}
