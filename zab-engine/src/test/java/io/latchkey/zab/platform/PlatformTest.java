package io.latchkey.zab.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlatformTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"a:b", "con.txt", "CON", "nul", "lpt1.tar.gz", "com\u00b9", "end.", "end ", "a\\b", "a*", "tab\t"
            })
    void reserved_names_and_characters_are_invalid_only_on_windows(String name) {
        assertThat(Platform.WINDOWS.isValidFileName(name)).isFalse();
        assertThat(Platform.UNIX.isValidFileName(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a", "console.txt", "com10", "com", ".gitignore", "a.con", "Größe und Maß.yaml", "a..b", "中文"})
    void ordinary_file_names_are_valid_on_windows(String name) {
        assertThat(Platform.WINDOWS.isValidFileName(name)).isTrue();
    }
}
