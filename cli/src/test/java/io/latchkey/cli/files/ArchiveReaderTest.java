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
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
    void gbk_entry_names_with_backslashes_are_decoded() throws IOException {
        assertThat(read(Charset.forName("GBK"), Map.of("db\\\u914d\u7f6e.txt", "1", "__MACOSX/._a", "x")))
                .isEqualTo(Map.of("db/\u914d\u7f6e.txt", "1"));
    }

    @Test
    void entry_names_in_european_code_pages_are_decoded_or_rejected() throws IOException {
        assertThat(read(Charset.forName("IBM850"), Map.of("Gr\u00f6\u00dfen.yaml", "1", "configuraci\u00f3n", "2")))
                .isEqualTo(Map.of("Gr\u00f6\u00dfen.yaml", "1", "configuraci\u00f3n", "2"));
        for (String name :
                new String[] {"param\u00e8tres/IBM850", "ksi\u0105\u017cki/IBM852", "\u043a\u043b\u044e\u0447/IBM866"
                }) {
            String[] parts = name.split("/");
            assertThatThrownBy(() -> read(Charset.forName(parts[1]), Map.of(parts[0], "1")))
                    .as(name)
                    .hasMessageContaining("extract the archive");
        }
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
