package io.latchkey.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.latchkey.client.internal.config.SharedMap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests directory mirroring on in-memory Windows and macOS file systems. */
class ForeignFileSystemsTest {
    private final List<String> warnings = new ArrayList<>();

    private static SharedMap<String, FileContent> values(Map<String, String> texts) {
        SortedMap<String, FileContent> values = new TreeMap<>();
        texts.forEach((key, text) -> values.put(key, FileContent.plain(text.getBytes(StandardCharsets.UTF_8))));
        return SharedMap.<String, FileContent>empty().with(values);
    }

    private static Path directory(FileSystem files) {
        return files.getPath("work").resolve("Größe und Maß").toAbsolutePath();
    }

    private static Map<String, String> read(Path directory) {
        Map<String, String> texts = new TreeMap<>();
        InputFiles.read(directory)
                .files()
                .forEach((path, value) -> texts.put(path, new String(value, StandardCharsets.UTF_8)));
        return texts;
    }

    @Test
    void paths_use_forward_slashes_on_windows() throws IOException {
        try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
            Path directory = directory(windows);
            DirectoryMirror mirror = DirectoryMirror.open(directory, "web", false, warnings::add);
            assertThat(mirror.update(values(Map.of("a/b/c", "1", "a/b/d", "2"))))
                    .containsExactly("a/b/c", "a/b/d");
            assertThat(read(directory)).isEqualTo(Map.of("a/b/c", "1", "a/b/d", "2"));
            DirectoryMirror next = DirectoryMirror.open(directory, "web", false, warnings::add);
            assertThat(next.update(values(Map.of("a/b", "3")))).containsExactly("a/b/c", "a/b/d", "a/b");
            assertThat(read(directory)).isEqualTo(Map.of("a/b", "3"));
            assertThat(warnings).isEmpty();
        }
    }

    @Test
    void names_invalid_on_windows_are_skipped_with_one_warning() throws IOException {
        try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
            Path directory = directory(windows);
            DirectoryMirror mirror = DirectoryMirror.open(directory, "web", false, warnings::add);
            mirror.update(values(Map.of("a", "1", "a:b", "2", "x/con.txt", "3")));
            mirror.update(values(Map.of("a", "2", "a:b", "2", "x/con.txt", "3")));
            assertThat(read(directory)).isEqualTo(Map.of("a", "2"));
            assertThat(warnings).singleElement().asString().contains("'a:b', 'x/con.txt'; rename these keys");
        }
    }

    /** Only a case-sensitive file system has the same names regardless of the order in which keys arrive. */
    @Test
    void random_changes_and_deleted_files_leave_the_same_directory_as_a_first_sync() throws IOException {
        List<String> keys = List.of("a", "a/b", "a/b/c", "a/d", "a.x", "A", "e/f/g", "e/f", "e/h", "i", "j/k", "j/l");
        Random random = new Random(1);
        try (FileSystem unix = Jimfs.newFileSystem(Configuration.unix())) {
            Path directory = directory(unix);
            DirectoryMirror mirror = DirectoryMirror.open(directory, "web", false, warnings::add);
            SharedMap<String, FileContent> values = SharedMap.empty();
            for (int step = 0; step < 500; step++) {
                Map<String, @Nullable FileContent> changes = new HashMap<>();
                for (int i = random.nextInt(3); i >= 0; i--) {
                    FileContent content = FileContent.plain(new byte[] {(byte) ('0' + random.nextInt(3))});
                    changes.put(keys.get(random.nextInt(keys.size())), random.nextBoolean() ? content : null);
                }
                Path victim = directory.resolve(keys.get(random.nextInt(keys.size())));
                if (random.nextInt(4) == 0 && Files.isRegularFile(victim)) {
                    Files.delete(victim);
                    mirror.recheck();
                }
                values = values.with(changes);
                mirror.update(values);

                Path fresh = unix.getPath("/fresh" + step);
                DirectoryMirror.open(fresh, "web", false, warnings::add).update(values);
                assertThat(tree(directory)).as("step %d", step).isEqualTo(tree(fresh));
            }
        }
    }

    /** Includes the directories, and the manifest unless it lists nothing. */
    private static Map<String, String> tree(Path directory) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path each : all.toList()) {
                texts.put(directory.relativize(each).toString(), Files.isDirectory(each) ? "" : Files.readString(each));
            }
        }
        texts.values().removeIf(text -> text.contains("\"files\" : [ ]"));
        return texts;
    }

    @Test
    void case_conflict_keeps_the_existing_file_and_warns() throws IOException {
        try (FileSystem mac = Jimfs.newFileSystem(Configuration.osX())) {
            Path directory = directory(mac);
            DirectoryMirror mirror = DirectoryMirror.open(directory, "web", false, warnings::add);
            mirror.update(values(Map.of("site.conf", "1")));
            mirror.update(values(Map.of("site.conf", "2", "Site.conf", "other")));
            assertThat(read(directory)).isEqualTo(Map.of("site.conf", "2"));
            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .contains("'Site.conf' (conflicts with 'site.conf' on this file system)");
            mirror.update(values(Map.of("Site.conf", "3"))); // renamed
            assertThat(Files.readString(directory.resolve("Site.conf"))).isEqualTo("3");
            mirror.update(values(Map.of()));
            assertThat(read(directory)).isEmpty();
        }
    }
}
