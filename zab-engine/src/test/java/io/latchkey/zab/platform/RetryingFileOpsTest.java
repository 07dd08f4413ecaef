package io.latchkey.zab.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RetryingFileOpsTest {
    private static final Path FILE = Path.of("segment");

    private final AtomicInteger attempts = new AtomicInteger();

    /** Simulates a file that another process has open during the first {@code failures} attempts. */
    private void failThenSucceed(Platform platform, int failures, FileSystemException failure) throws IOException {
        RetryingFileOps.retry(platform, FILE, () -> {
            if (attempts.incrementAndGet() <= failures) {
                throw failure;
            }
        });
    }

    @Test
    void transient_access_denied_on_windows_is_retried() throws IOException {
        failThenSucceed(Platform.WINDOWS, 3, new AccessDeniedException("segment"));
        assertThat(attempts).hasValue(4);
    }

    @Test
    @Tag("e2e") // waits for all retries
    void file_that_stays_in_use_fails_with_advice() {
        FileSystemException inUse = new FileSystemException("segment", null, "used by another process");
        assertThatThrownBy(() -> failThenSucceed(Platform.WINDOWS, Integer.MAX_VALUE, inUse))
                .hasMessageContaining("segment: used by another process; close the program that has it open");
    }

    @Test
    void missing_file_and_unix_errors_are_not_retried() {
        assertThatThrownBy(() -> failThenSucceed(Platform.WINDOWS, 1, new NoSuchFileException("segment")))
                .isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> failThenSucceed(Platform.UNIX, 2, new AccessDeniedException("segment")))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(attempts).hasValue(2);
    }
}
