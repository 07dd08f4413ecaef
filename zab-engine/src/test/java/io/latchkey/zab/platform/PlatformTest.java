package io.latchkey.zab.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlatformTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"a:b", "con.txt", "CON", "nul", "lpt1.tar.gz", "com\u00b9", "end.", "end ", "a\\b", "a*", "tab\t"
            })
    void windows_can_not_name_all_files(String name) {
        assertThat(Platform.WINDOWS.isValidFileName(name)).isFalse();
        assertThat(Platform.UNIX.isValidFileName(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a", "console.txt", "com10", "com", ".gitignore", "a.con", "Größe und Maß.yaml", "a..b", "中文"})
    void windows_can_name_most(String name) {
        assertThat(Platform.WINDOWS.isValidFileName(name)).isTrue();
    }
}
