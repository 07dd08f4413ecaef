package io.latchkey.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.cli.support.CliException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads archives written by Nacos, Apollo and Windows, and rejects malicious ones. */
class ArchiveReaderTest {
    @TempDir
    private Path dir;

    private Path zip(Charset names, Map<String, String> files) throws IOException {
        Path file = dir.resolve("a.zip");
        try (OutputStream out = Files.newOutputStream(file);
                ZipOutputStream zip = new ZipOutputStream(out, names)) {
            for (Map.Entry<String, String> one : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(one.getKey()));
                zip.write(one.getValue().getBytes(UTF_8));
                zip.closeEntry();
            }
        }
        return file;
    }

    private Map<String, String> read(Charset names, Map<String, String> files) throws IOException {
        Map<String, String> values = new TreeMap<>();
        InputFiles.read(zip(names, files))
                .values("a")
                .forEach((key, value) -> values.put(key, new String(value, UTF_8)));
        return values;
    }

    @Test
    void entry_names_of_powershell_tar_and_finder_become_plain_keys() throws IOException {
        assertThat(read(UTF_8, Map.of("db\\配置", "1", "./", "", "./a", "2", "cafe\u0301", "3", "__MACOSX/._a", "x")))
                .isEqualTo(Map.of("db/配置", "1", "a", "2", "caf\u00e9", "3"));
    }

    @ParameterizedTest
    @CsvSource({"GBK, 配置.txt", "IBM850, Größen.yaml", "IBM866, ключ"})
    void code_page_of_entry_names_is_not_guessed(Charset names, String name) {
        assertThatThrownBy(() -> read(names, Map.of(name, "1")))
                .hasMessageContainingAll("not UTF-8", "extract the archive");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../a", "a/../../b", "/etc/a", "C:\\a", "..\\a"})
    void path_traversal_entries_are_rejected(String path) throws IOException {
        Path file = zip(UTF_8, Map.of(path, "1"));
        assertThatThrownBy(() -> InputFiles.read(file))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("points outside the archive");
    }

    @Test
    @Tag("long")
    void many_expanding_entries_are_rejected_with_the_limit() throws IOException {
        String value = "0".repeat(InputFiles.VALUE_BYTES_MAX);
        Path file = zip(UTF_8, IntStream.range(0, 300).boxed().collect(Collectors.toMap(i -> "k" + i, _ -> value)));
        assertThatThrownBy(() -> InputFiles.read(file))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("exceeds the limit of");
    }

    @Test
    void zip_bomb_and_non_zip_file_are_rejected() throws IOException {
        Path file = zip(UTF_8, Map.of("a", "0".repeat(50_000_000)));
        assertThat(Files.size(file)).isLessThan(60_000);
        assertThatThrownBy(() -> InputFiles.read(file))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("1000000 bytes");
        assertThatThrownBy(() -> InputFiles.read(Files.writeString(dir.resolve("b.zip"), "no archive")))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("zip archive");
    }
}
