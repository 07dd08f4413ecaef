package io.latchkey.zab.sim;

/** Mistakes with recursive watches. */
final class WatchMistakes {
    private WatchMistakes() {}

    static final class RecursiveForgotten extends PlantedMistake {
        @Override
        boolean forgetsRecursiveWatches() {
            return true;
        }
    }

    static final class EachToldOf extends PlantedMistake {
        @Override
        boolean tellsEachWatch() {
            return true;
        }
    }
}
