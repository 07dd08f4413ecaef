package io.latchkey.zab.sim;

/** Mistakes in what becomes of requests when their node loses its leader. */
final class ElectionGraceMistakes {
    private ElectionGraceMistakes() {}

    static final class ResubmittedAfterSnap extends PlantedMistake {
        @Override
        boolean keepsRequestsAfterSnap() {
            return true;
        }
    }

    static final class TakenAgain extends PlantedMistake {
        @Override
        boolean takesRequestsAgain() {
            return true;
        }
    }
}
