package io.latchkey.zab.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirTest {
    @TempDir
    private Path root;

    @Test
    void directories_are_created_with_owner_only_permissions() throws IOException {
        Path dir = root.resolve("a/b");
        try (DataDir data = DataDir.open(dir)) {
            for (Path p : new Path[] {dir, root.resolve("a"), data.child("c")}) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(p)))
                        .isEqualTo("rwx------");
            }
        }
    }

    @Test
    void second_open_is_rejected_until_the_first_is_closed() throws Exception {
        DiskConfig config = Disk.small(root);
        try (DiskStorage first = DiskStorage.open(config)) {
            for (int i = 0; i < 2; i++) {
                assertThatIOException()
                        .isThrownBy(() -> DiskStorage.open(config))
                        .withMessageContaining("the data directory " + root)
                        .withMessageContaining(
                                "in use by process " + ProcessHandle.current().pid())
                        .withMessageContaining("use a different directory");
            }
            // The rejected attempt must not release the first server's lock.
            assertThat(openInAnotherProcess(config.dataDir()))
                    .contains("process " + ProcessHandle.current().pid());
            first.recover();
        }
        DiskStorage.open(config).close();
        assertThat(openInAnotherProcess(config.dataDir())).isEqualTo("opened");
    }

    @Test
    void shared_journal_directory_is_rejected_and_the_data_directory_unlocked() throws IOException {
        Path logs = root.resolve("logs");
        DiskConfig one = new DiskConfig(root.resolve("one"), logs, Disk.SEGMENT_BYTES, Disk.RECORD_BYTES_MAX, false, 0);
        DiskConfig two = new DiskConfig(root.resolve("two"), logs, Disk.SEGMENT_BYTES, Disk.RECORD_BYTES_MAX, false, 0);
        try (DiskStorage first = DiskStorage.open(one)) {
            assertThatIOException().isThrownBy(() -> DiskStorage.open(two)).withMessageContaining(logs.toString());
        }
        DiskStorage.open(two).close();
        assertThat(logs.resolve("journal")).isDirectory();
        assertThat(root.resolve("two/snapshots")).isDirectory();
    }

    @Test
    void stale_lock_and_pid_files_do_not_block_startup() throws IOException {
        Files.writeString(root.resolve("latchkey.lock"), "");
        Files.writeString(root.resolve("latchkey.pid"), ProcessHandle.current().pid() + " 1970-01-01T00:00:00Z");
        DataDir.open(root).close();
    }

    @Test
    void concurrent_creation_of_the_same_parent_directories_succeeds() throws Exception {
        int servers = 4;
        ExecutorService threads = Executors.newFixedThreadPool(servers);
        try {
            CyclicBarrier barrier = new CyclicBarrier(servers);
            for (int round = 0; round < 200; round++) {
                Path home = root.resolve("home-" + round).resolve("a/b/c");
                List<Future<?>> creations = new ArrayList<>();
                for (int server = 0; server < servers; server++) {
                    Path dir = home.resolve("node-" + server);
                    creations.add(threads.submit(() -> {
                        barrier.await(300, TimeUnit.SECONDS);
                        Directories.create(dir);
                        return null;
                    }));
                }
                for (Future<?> creation : creations) {
                    creation.get(300, TimeUnit.SECONDS);
                }
                assertThat(Directories.list(home)).hasSize(servers);
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home)))
                        .isEqualTo("rwx------");
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** A dangling mount can fail in the same way. */
    @Test
    void file_system_that_forbids_directories_is_reported() {
        Path proc = Path.of("/proc/latchkey");
        assumeTrue(Files.isDirectory(proc.getParent()), "requires the /proc file system");
        assertThatIOException()
                .isThrownBy(() -> DataDir.open(proc))
                .withMessageContaining(
                        "cannot create the data directory /proc/latchkey (the file system does not allow it)");
    }

    @Test
    void regular_file_at_the_directory_path_is_reported() throws IOException {
        Path file = Files.createFile(root.resolve("file"));
        assertThatIOException()
                .isThrownBy(() -> DataDir.open(file))
                .withMessageContaining(file.toString())
                .withMessageContaining("is a file");
        assertThatIOException()
                .isThrownBy(() -> DataDir.open(file.resolve("below")))
                .withMessageContaining(file.toString());
    }

    @Test
    void unwritable_directory_is_reported() throws IOException {
        Path dir = Files.createDirectory(root.resolve("locked"));
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("r-x------"));
        assumeFalse(Files.isWritable(dir), "this user can write to any directory");
        assertThatIOException()
                .isThrownBy(() -> DataDir.open(dir))
                .withMessageContaining(dir.toString())
                .withMessageContaining("change its owner");
        assertThatIOException()
                .isThrownBy(() -> DataDir.open(dir.resolve("below")))
                .withMessageContaining("permission denied");
    }

    private static String openInAnotherProcess(Path dir) throws IOException, InterruptedException {
        Process process = ChildJvm.start(LockChild.class, dir.toString());
        try {
            String line = process.inputReader().readLine();
            assertThat(process.waitFor(300, TimeUnit.SECONDS)).isTrue();
            return String.valueOf(line);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Tries to lock a data directory and prints the outcome. */
    static final class LockChild {
        private LockChild() {}

        public static void main(String[] arguments) {
            try (DataDir dir = DataDir.open(Path.of(arguments[0]))) {
                System.out.println(dir.child("x").getFileName().toString().equals("x") ? "opened" : "");
            } catch (IOException e) {
                System.out.println(e.getMessage());
            }
        }
    }
}
