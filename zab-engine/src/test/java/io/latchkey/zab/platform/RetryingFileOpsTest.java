package io.latchkey.zab.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetryingFileOpsTest {
    private static final Path FILE = Path.of("segment");

    private final AtomicInteger tries = new AtomicInteger();

    /** Somebody has the file open so many times that it is tried. */
    private void free(Platform platform, int after, FileSystemException otherwise) throws IOException {
        RetryingFileOps.retry(platform, FILE, () -> {
            if (tries.incrementAndGet() <= after) {
                throw otherwise;
            }
        });
    }

    @Test
    void a_scanner_that_has_a_file_open_only_delays_it() throws IOException {
        free(Platform.WINDOWS, 3, new AccessDeniedException("segment"));
        assertThat(tries).hasValue(4);
    }

    @Test
    void who_never_lets_go_is_told_of() {
        FileSystemException inUse = new FileSystemException("segment", null, "used by another process");
        assertThatThrownBy(() -> free(Platform.WINDOWS, Integer.MAX_VALUE, inUse))
                .hasMessageContaining("segment: used by another process; close the program that has it open");
    }

    @Test
    void what_no_patience_helps_with_fails_at_once() {
        assertThatThrownBy(() -> free(Platform.WINDOWS, 1, new NoSuchFileException("segment")))
                .isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> free(Platform.UNIX, 2, new AccessDeniedException("segment")))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(tries).hasValue(2);
    }
}
