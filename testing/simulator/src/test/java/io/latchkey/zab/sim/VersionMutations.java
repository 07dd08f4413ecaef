package io.latchkey.zab.sim;

/** Planted bugs in version negotiation. */
final class VersionMutations {
    private VersionMutations() {}

    static final class NewestSpoken extends Mutation {
        @Override
        boolean alwaysUsesNewestVersion() {
            return true;
        }
    }
}
