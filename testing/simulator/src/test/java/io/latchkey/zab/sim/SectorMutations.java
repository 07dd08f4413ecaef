package io.latchkey.zab.sim;

import io.latchkey.zab.storage.JournalBytes;

/** A planted bug in the journal's byte-level behavior. */
final class SectorMutations extends Mutation {
    private final JournalBytes.PlantedBug mutation;

    SectorMutations(JournalBytes.PlantedBug mutation) {
        this.mutation = mutation;
    }

    @Override
    JournalBytes.PlantedBug journalMistake() {
        return mutation;
    }
}
