package io.latchkey.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingsTest {
    /** A setting that is missing from the list would compile, but could not be set. */
    @Test
    void every_declared_setting_is_in_the_list_of_all_settings() throws IllegalAccessException {
        List<Object> declared = new ArrayList<>();
        for (Field field : Settings.class.getFields()) {
            Object value = field.get(null);
            if (value instanceof Setting) {
                declared.add(value);
            } else if (value instanceof Settings.Certificate files) {
                declared.addAll(List.of(files.file(), files.key(), files.passwordFile(), files.password()));
            } else if (value instanceof Settings.Authority files) {
                declared.addAll(List.of(files.file(), files.passwordFile(), files.password()));
            }
        }
        assertThat(Settings.ALL).hasSameElementsAs(List.copyOf((List<Setting<?>>) (List<?>) declared));
    }

    @Test
    void proxy_list_ignores_duplicates_and_may_be_empty() {
        assertThat(Settings.HTTP_PROXIES.kind().parse("10.0.0.5, 192.168.0.0/16,10.0.0.5"))
                .containsExactlyInAnyOrder("10.0.0.5", "192.168.0.0/16");
        assertThat(Settings.HTTP_PROXIES.kind().parse("")).isEmpty();
    }
}
