package io.latchkey.testing.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The shipped configuration file lists every setting, as the manual states. */
class SettingsFileTest {
    /** A section or a setting. In a section that is commented out entirely, the comment marker starts the line. */
    private static final Pattern LINE = Pattern.compile("#?(?:(  #?)|)([a-zA-Z]\\w*):(?: (.*))?");

    private static Map<String, String> shipped() throws IOException {
        Map<String, String> values = new HashMap<>();
        String section = "";
        for (String line : Files.readAllLines(Repository.DISTRIBUTION.resolve("conf/latchkey.yaml"))) {
            Matcher setting = LINE.matcher(line);
            if (setting.matches() && setting.group(1) == null && setting.group(3) == null) {
                section = setting.group(2) + ".";
            } else if (setting.matches()) {
                values.put(
                        (setting.group(1) == null ? "" : section) + setting.group(2),
                        String.valueOf(setting.group(3))
                                .replaceAll("[\\[\\]{}]", "")
                                .replace(": ", "=")
                                .replace(", ", ","));
            }
        }
        return values;
    }

    @Test
    void shipped_configuration_lists_every_setting_with_its_default() throws IOException {
        Map<String, String> shipped = shipped();
        for (Setting<?> setting : Settings.ALL) {
            // a secret is listed through the setting that names its file, if there is one
            if (!setting.secret() || !shipped.containsKey(setting.name() + "File")) {
                assertThat(shipped).containsKey(setting.name());
            }
            if (setting.defaultValue() != null && !setting.defaultValue().isEmpty()) {
                assertThat(shipped.get(setting.name())).as(setting.name()).isEqualTo(setting.defaultValue());
            }
        }
    }
}
