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
    void a_directory_is_on_the_disk_of_the_one_above_until_it_is_made(@TempDir Path dir) {
        assertThat(NodeComponentFactory.Volume.bytes(dir.resolve("not/yet")))
                .isEqualTo(dir.toFile().getTotalSpace())
                .isPositive();
    }

    @Test
    void a_file_system_that_does_not_tell_its_size_is_named() {
        Path place = Path.of("/proc");
        assumeTrue(Files.isDirectory(place), "only Linux has such a place at hand");
        try (LogCapture log = new LogCapture(NodeComponentFactory.Volume.class)) {
            assertThat(NodeComponentFactory.Volume.bytes(place)).isEqualTo(Long.MAX_VALUE);
            assertThat(log.messages()).singleElement().asString().contains("/proc");
        }
    }
}
