package io.latchkey.zab.sim;

/** Mistakes in what becomes of requests when their node loses its leader. */
final class ElectionGraceMutations {
    private ElectionGraceMutations() {}

    static final class ResubmittedAfterSnap extends Mutation {
        @Override
        boolean keepsRequestsAfterSnap() {
            return true;
        }
    }

    static final class TakenAgain extends Mutation {
        @Override
        boolean takesRequestsAgain() {
            return true;
        }
    }
}
