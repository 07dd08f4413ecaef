package io.latchkey.zab.sim;

/** Mistakes between versions of the program. */
final class VersionMutations {
    private VersionMutations() {}

    static final class NewestSpoken extends Mutation {
        @Override
        boolean speaksNewestVersion() {
            return true;
        }
    }
}
