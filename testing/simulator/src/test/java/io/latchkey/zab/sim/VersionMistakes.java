package io.latchkey.zab.sim;

/** Mistakes between versions of the program. */
final class VersionMistakes {
    private VersionMistakes() {}

    static final class NewestSpoken extends PlantedMistake {
        @Override
        boolean speaksNewestVersion() {
            return true;
        }
    }
}
