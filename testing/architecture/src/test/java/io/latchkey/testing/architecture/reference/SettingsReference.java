package io.latchkey.testing.architecture.reference;

import static io.latchkey.testing.architecture.reference.Page.code;
import static io.latchkey.testing.architecture.reference.Page.prose;

import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Generates the settings reference from {@link Settings}. */
final class SettingsReference {
    private SettingsReference() {}

    static String generate() {
        Page page = new Page("Settings reference", "Settings.java");
        Setting<?> example = Settings.CLIENT_MAX_PER_ADDRESS;
        page.block("""
                Each setting can be given in the configuration file, as a flag or as an environment variable. For example,
                `%s` is also `%s` and `%s`.
                See [Configuring a server](../run/server-configuration.md) for precedence and examples.
                """.formatted(example.name(), example.flag(), example.variable()));
        Map<String, List<List<String>>> sections = new LinkedHashMap<>();
        for (Setting<?> setting : Settings.ALL) {
            int dot = setting.name().indexOf('.');
            String section = dot < 0 ? "Top level" : setting.name().substring(0, dot);
            sections.computeIfAbsent(section, name -> new ArrayList<>()).add(row(setting));
        }
        sections.forEach((section, rows) -> {
            page.block("## " + section);
            page.table(List.of("Setting", "Default", "Description", "Allowed values"), rows);
        });
        return page.toString();
    }

    private static List<String> row(Setting<?> setting) {
        String fallback = setting.defaultValue();
        return List.of(
                code(setting.name()),
                fallback == null || fallback.isEmpty() ? "" : code(fallback),
                prose(setting.help()),
                prose(setting.expected()));
    }
}
