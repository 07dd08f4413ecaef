package io.latchkey.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings files in the encodings that editors use in different locales. */
class SettingsEncodingTest {
    private static final String BOM = "\uFEFF";

    @TempDir
    Path dir;

    private int clientPort(String name, byte... bytes) throws Exception {
        Path file = Files.write(dir.resolve(name), bytes);
        return SettingsLoader.load(file, Map.of("LATCHKEY_ID", "1"), Map.of()).get(Settings.CLIENT_PORT);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, false",
        "UTF-8, true",
        "UTF-16LE, true",
        "UTF-16BE, true",
        "ISO-8859-1, false",
        "GBK, false",
    })
    void comments_may_be_in_any_encoding(String encoding, boolean withBom) throws Exception {
        Charset charset = Charset.forName(encoding);
        String comment = (withBom ? BOM : "") + "# " + (encoding.equals("ISO-8859-1") ? "Köln" : "端口") + "\r\n";
        assertThat(clientPort("zoo.cfg", (comment + "dataDir=" + dir + "\r\nclientPort=2182\r\n").getBytes(charset)))
                .isEqualTo(2182);
        assertThat(clientPort("latchkey.yaml", (comment + "client:\r\n  port: 2183\r\n").getBytes(charset)))
                .isEqualTo(2183);
    }

    @Test
    void value_that_is_not_valid_utf8_is_rejected_with_its_line() {
        byte[] path = "# 目录\ndataDir=/数据\nclientPort=2182\n".getBytes(Charset.forName("GBK"));
        assertThatThrownBy(() -> clientPort("zoo.cfg", path))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("zoo.cfg", "UTF-8", "line 2");
        byte[] yaml = "data:\n  dir: /Köln\n".getBytes(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> clientPort("latchkey.yaml", yaml)).hasMessageContainingAll("line 2", "UTF-8");
    }

    @Test
    void utf_16_without_a_byte_order_mark_is_rejected() {
        byte[] bytes = "clientPort=2182\n".getBytes(StandardCharsets.UTF_16LE);
        assertThatThrownBy(() -> clientPort("zoo.cfg", bytes)).hasMessageContainingAll("zoo.cfg", "UTF-16", "UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dir: \u00a0/data", "dir: /data\u00a0", "dir: /data\u00a0# comment", "dir:\u00a0/data"})
    void no_break_space_from_a_web_page_is_rejected(String line) {
        byte[] bytes = ("data:\n  " + line + "\n").getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> clientPort("latchkey.yaml", bytes)).hasMessageContainingAll("line 2", "U+00A0");
    }

    /** As when a volume was not mounted or a disk was full. */
    @ParameterizedTest
    @ValueSource(strings = {"", BOM, "\n \r\n"})
    void empty_file_is_rejected(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> clientPort("latchkey.yaml", bytes)).hasMessageEndingWith("latchkey.yaml is empty");
        assertThatThrownBy(() -> clientPort("zoo.cfg", bytes)).hasMessageEndingWith("zoo.cfg is empty");
    }

    @Test
    void myid_may_have_a_byte_order_mark() throws Exception {
        Files.writeString(dir.resolve("myid"), BOM + "2\r\nZooKeeper reads only one line");
        Path file = Files.writeString(
                dir.resolve("zoo.cfg"),
                "dataDir=" + dir + "\nserver.1=127.0.0.1:2888:3888\nserver.2=127.0.0.1:2889:3889\n");
        assertThat(SettingsLoader.load(file, Map.of(), Map.of()).get(Settings.ID))
                .isEqualTo(2);
    }
}
