package io.latchkey.zab.sim;

import io.latchkey.zab.storage.JournalBytes;

/** A mistake with the bytes of a journal. */
final class SectorMutations extends Mutation {
    private final JournalBytes.Mistake mistake;

    SectorMutations(JournalBytes.Mistake mistake) {
        this.mistake = mistake;
    }

    @Override
    JournalBytes.Mistake journalMistake() {
        return mistake;
    }
}
