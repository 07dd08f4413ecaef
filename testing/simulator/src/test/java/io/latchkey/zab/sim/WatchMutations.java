package io.latchkey.zab.sim;

/** Mistakes with recursive watches. */
final class WatchMutations {
    private WatchMutations() {}

    static final class RecursiveForgotten extends Mutation {
        @Override
        boolean forgetsRecursiveWatches() {
            return true;
        }
    }

    static final class EachToldOf extends Mutation {
        @Override
        boolean tellsEachWatch() {
            return true;
        }
    }
}
