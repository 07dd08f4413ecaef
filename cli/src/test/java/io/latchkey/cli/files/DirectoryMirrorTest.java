package io.latchkey.cli.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.cli.support.CliException;
import io.latchkey.client.internal.config.SharedMap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release is applied to the directory atomically. */
class DirectoryMirrorTest {
    @TempDir
    private Path dir;

    private DirectoryMirror open() throws IOException {
        return DirectoryMirror.open(dir, "web", false, problem -> {});
    }

    private static List<String> update(DirectoryMirror mirror, Map<String, String> values) throws IOException {
        return update(mirror, values, false);
    }

    private static List<String> update(DirectoryMirror mirror, Map<String, String> values, boolean secret)
            throws IOException {
        SortedMap<String, FileContent> contents = new TreeMap<>();
        values.forEach(
                (key, value) -> contents.put(key, new FileContent(value.getBytes(StandardCharsets.UTF_8), secret)));
        return mirror.update(SharedMap.<String, FileContent>empty().with(contents));
    }

    /** Returns the files in the directory, excluding the mirror's state file. */
    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(dir)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(dir.relativize(file).toString(), Files.readString(file));
            }
        }
        assertThat(files.remove(".latchkey-sync.json")).isNotNull();
        return files;
    }

    @Test
    void conflict_with_an_unmanaged_file_leaves_the_directory_unchanged() throws IOException {
        DirectoryMirror mirror = open();
        update(mirror, Map.of("a", "1", "old", "1", "z", "1"));
        Files.writeString(dir.resolve("theirs"), "of somebody else");
        Map<String, String> before = files();
        for (String key : List.of("theirs", "theirs/below")) {
            assertThatThrownBy(() -> update(mirror, Map.of("a", "2", key, "2", "z", "2")))
                    .isInstanceOf(CliException.class)
                    .hasMessageContaining("theirs already exists")
                    .hasMessageContaining("nothing was changed");
            assertThat(files()).isEqualTo(before);
        }
        assertThat(update(open(), Map.of("a", "2", "z", "2"))).containsExactly("old", "a", "z");
        assertThat(files()).isEqualTo(Map.of("a", "2", "z", "2", "theirs", "of somebody else"));
    }

    @Test
    void file_is_replaced_by_a_directory_and_vice_versa() throws IOException {
        DirectoryMirror mirror = open();
        update(mirror, Map.of("a", "1", "b/c/d", "1", "b/e", "1"));
        update(mirror, Map.of("a/x/y", "2", "b", "2"));
        assertThat(files()).isEqualTo(Map.of("a/x/y", "2", "b", "2"));
        update(mirror, Map.of("a", "3", "a/x/y", "3", "b", "2"));
        assertThat(files()).isEqualTo(Map.of("a/.value", "3", "a/x/y", "3", "b", "2"));
        Files.writeString(dir.resolve("a/x/theirs"), "of somebody else");
        update(open(), Map.of("a", "4"));
        assertThat(files()).isEqualTo(Map.of("a/.value", "4", "a/x/theirs", "of somebody else"));
        Files.delete(dir.resolve("a/x/theirs"));
        update(mirror, Map.of());
        assertThat(files()).isEmpty();
        assertThat(dir.resolve("a")).doesNotExist();
    }

    @Test
    void a_new_value_touches_only_its_file_until_the_next_check() throws IOException {
        DirectoryMirror mirror = open();
        FileContent one = FileContent.plain(new byte[] {'1'});
        SharedMap<String, FileContent> values =
                SharedMap.<String, FileContent>empty().with(Map.of("a", one, "a/b", one, "c", one));
        mirror.update(values);
        Files.delete(dir.resolve("c"));
        Files.writeString(dir.resolve(".latchkey-sync.json"), "not rewritten");

        assertThat(mirror.update(values.with(Map.of("a", FileContent.EMPTY)))).containsExactly("a/.value");
        assertThat(files()).isEqualTo(Map.of("a/.value", "", "a/b", "1"));
        assertThat(dir.resolve(".latchkey-sync.json")).hasContent("not rewritten");

        mirror.recheck();
        assertThat(mirror.update(values)).containsExactly("a/.value", "c");
        assertThat(open().keys()).containsExactly("a", "a/b", "c");
    }

    @Test
    void a_new_or_deleted_key_touches_only_its_file_until_the_next_check() throws IOException {
        DirectoryMirror mirror = open();
        SharedMap<String, FileContent> values =
                SharedMap.<String, FileContent>empty().with(Map.of("a/b", FileContent.EMPTY, "c", FileContent.EMPTY));
        mirror.update(values);
        Files.delete(dir.resolve("c"));

        values = values.with(Map.of("d/e", FileContent.EMPTY));
        assertThat(mirror.update(values)).containsExactly("d/e");
        values = values.with(Collections.singletonMap("a/b", null));
        assertThat(mirror.update(values)).containsExactly("a/b");
        assertThat(dir.resolve("a")).doesNotExist();
        assertThat(mirror.update(values)).containsExactly("c");
        assertThat(open().keys()).containsExactly("c", "d/e");
    }

    @Test
    void next_process_completes_an_interrupted_update() throws IOException {
        update(open(), Map.of("a", "1", "b", "1"));
        Path stage = Files.createDirectory(dir.resolve(".latchkey-sync.new"));
        Files.writeString(stage.resolve("1"), "2"); // the first file has already been moved into place
        Files.writeString(dir.resolve("a"), "2");
        Files.writeString(dir.resolve(".latchkey-sync.json"), """
                {"v": 1, "source": "web", "files": ["a", "b", "c/d"], "folders": ["c"],
                 "coming": ["a", "c/d"], "going": ["b"]}""");
        DirectoryMirror next = open();
        assertThat(next.isResumed()).isTrue();
        assertThat(files()).isEqualTo(Map.of("a", "2", "c/d", "2"));
        assertThat(stage).doesNotExist();
        assertThat(open().isResumed()).isFalse();
    }

    @Test
    void file_keeps_its_owner_group_and_mode_and_is_recreated_if_deleted() throws Exception {
        DirectoryMirror mirror = open();
        Path file = Files.createFile(dir.resolve("tls.key"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        var owners = file.getFileSystem().getUserPrincipalLookupService();
        boolean root = Files.getOwner(file).getName().equals("root");
        if (root) {
            Files.setOwner(file, owners.lookupPrincipalByName("nobody"));
            Files.getFileAttributeView(file, PosixFileAttributeView.class)
                    .setGroup(owners.lookupPrincipalByGroupName("daemon"));
        }
        for (String value : List.of("1", "2")) {
            assertThat(update(mirror, Map.of("tls.key", value))).containsExactly("tls.key");
            PosixFileAttributes now = Files.readAttributes(file, PosixFileAttributes.class);
            assertThat(PosixFilePermissions.toString(now.permissions())).isEqualTo("rw-r-----");
            if (root) {
                assertThat(now.owner() + " " + now.group()).isEqualTo("nobody daemon");
            }
        }
        assertThat(update(mirror, Map.of("tls.key", "2"))).isEmpty();
        Files.delete(file);
        assertThat(update(mirror, Map.of("tls.key", "2"))).containsExactly("tls.key");
        assertThat(file).content().isEqualTo("2");
    }

    /** Containers have bind-mounted files; root can create one in a private mount namespace. */
    @Test
    @Tag("e2e")
    void bind_mounted_file_is_written_in_place() throws Exception {
        Path mountSource = Files.createFile(dir.resolve("theirs"));
        Path conf = Files.createDirectory(dir.resolve("conf"));
        Files.createFile(conf.resolve("a"));
        String mounts = "mount --bind \"$0\" \"$1/a\" && shift && exec \"$@\"";
        List<String> command =
                new ArrayList<>(List.of("unshare", "--mount", "sh", "-c", mounts, mountSource.toString()));
        command.addAll(List.of(conf.toString(), "java", "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(OnMount.class.getName(), conf.toString()));
        command.set(
                command.indexOf("java"),
                ProcessHandle.current().info().command().orElse("java"));
        assumeTrue(runs(
                List.of("unshare", "--mount", "sh", "-c", mounts, mountSource.toString(), conf.toString(), "true")));
        assertThat(runs(command)).isTrue();
        assertThat(mountSource).content().isEqualTo("2");
        assertThat(Files.getPosixFilePermissions(mountSource)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    private static boolean runs(List<String> command) throws Exception {
        try {
            return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
        } catch (IOException e) {
            return false; // the program is not installed
        }
    }

    /** Mirrors a directory in which one file is a bind mount. */
    static final class OnMount {
        private OnMount() {}

        public static void main(String[] args) throws IOException {
            DirectoryMirror mirror = DirectoryMirror.open(Path.of(args[0]), "web", false, problem -> {});
            update(mirror, Map.of("a", "a longer one"));
            update(mirror, Map.of());
            assertThat(Path.of(args[0], "a")).isEmptyFile();
            update(mirror, Map.of("a", "2"), true);
        }
    }
}
