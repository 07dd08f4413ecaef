package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.Disk.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.latchkey.zab.core.DurableState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssertAlternative;

/** The data directory of a stopped or killed server, with assertions on its recovery. */
final class StoppedServer {
    static final int BYTES = 100;

    private final Path root;
    private final Path dir;

    /** @param root an empty directory */
    StoppedServer(Path root) {
        this.root = root;
        dir = root.resolve("killed");
    }

    Path dir() {
        return dir;
    }

    /** Creates the directory that a process leaves if it is killed after a force. */
    void killAfter(long from, long to) throws IOException {
        Path live = root.resolve("live");
        try (DiskStorage storage = Disk.open(live)) {
            storage.recover();
            append(storage.journal(), from, to, BYTES);
            storage.journal().force();
            Disk.copy(live, dir);
        }
    }

    void stopAfter(long from, long to) throws IOException {
        stopAfter(from, to, BYTES);
    }

    void stopAfter(long from, long to, int bytes) throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            append(storage.journal(), from, to, bytes);
        }
    }

    static void reopenAndAppend(Path dir, long from, long to) throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            DurableState state = storage.recover();
            assertThat(state.log()).hasSize((int) from - 1);
            Disk.append(storage.journal(), from, to, BYTES);
        }
    }

    static JournalReplayer recovered(Path dir) throws IOException {
        return JournalRecovery.of(new SegmentFiles(dir.resolve("journal"))).fold();
    }

    static Path active(Path dir) throws IOException {
        return Disk.files(dir, ".cq4").get(0);
    }

    /** Asserts that recovery fails twice in a row and modifies no file. */
    static ThrowableAssertAlternative<CorruptDataException> assertRejected(Path dir) throws IOException {
        Map<Path, byte[]> before = contents(dir);
        assertThatExceptionOfType(CorruptDataException.class).isThrownBy(() -> Disk.stateOf(dir));
        ThrowableAssertAlternative<CorruptDataException> rejection =
                assertThatExceptionOfType(CorruptDataException.class).isThrownBy(() -> Disk.stateOf(dir));
        assertUnchanged(dir, before);
        return rejection;
    }

    static void assertUnchanged(Path dir, Map<Path, byte[]> before) throws IOException {
        Map<Path, byte[]> after = contents(dir);
        assertThat(after.keySet()).isEqualTo(before.keySet());
        before.forEach((path, bytes) -> assertThat(after.get(path)).isEqualTo(bytes));
    }

    static Map<Path, byte[]> contents(Path dir) throws IOException {
        Map<Path, byte[]> contents = new TreeMap<>();
        try (Stream<Path> all = Files.list(dir.resolve("journal"))) {
            for (Path file : all.toList()) {
                contents.put(file, Files.readAllBytes(file));
            }
        }
        return contents;
    }

    static byte[] random(int bytes, int seed) {
        byte[] random = new byte[bytes];
        new Random(seed).nextBytes(random);
        return random;
    }
}
