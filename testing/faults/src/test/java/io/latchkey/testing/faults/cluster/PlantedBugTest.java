package io.latchkey.testing.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.zab.testing.SourceEdit;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fails in the default tier if a refactoring removes the code that a planted bug edits. */
class PlantedBugTest {
    @ParameterizedTest
    @EnumSource
    void planted_bug_edit_applies_to_the_current_source(PlantedBug bug) throws IOException {
        SourceEdit edit = bug.edit(Repository.ROOT);
        assertThat(Files.readString(edit.file())).containsOnlyOnce(edit.correct());
    }
}
