package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.client.testing.LogCapture;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeTest {
    @Test
    void missing_directory_has_the_size_of_its_nearest_existing_ancestor(@TempDir Path dir) {
        assertThat(NodeComponentFactory.Volume.bytes(dir.resolve("not/yet")))
                .isEqualTo(dir.toFile().getTotalSpace())
                .isPositive();
    }

    @Test
    void file_system_without_a_size_is_logged_and_treated_as_unlimited() {
        Path proc = Path.of("/proc");
        assumeTrue(Files.isDirectory(proc), "requires the /proc file system");
        try (LogCapture log = new LogCapture(NodeComponentFactory.Volume.class)) {
            assertThat(NodeComponentFactory.Volume.bytes(proc)).isEqualTo(Long.MAX_VALUE);
            assertThat(log.messages()).singleElement().asString().contains("/proc");
        }
    }
}
