package io.latchkey.server.settings;

import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints settings as a YAML file that reproduces them, except for secrets, which are omitted. */
public final class EffectiveYaml {
    private EffectiveYaml() {}

    /** Prints one line per setting, with a comment that names its source. */
    public static String print(ResolvedSettings settings) {
        StringBuilder out = new StringBuilder();
        String section = "";
        for (Setting<?> setting : Settings.ALL) {
            int dot = setting.name().indexOf('.');
            String inSection = setting.section();
            if (!inSection.equals(section)) {
                out.append(inSection).append(":\n");
                section = inSection;
            }
            String key = setting.name().substring(dot + 1);
            out.append(dot < 0 ? "" : "  ")
                    .append(line(setting, key, settings.given(setting)))
                    .append('\n');
        }
        return out.toString();
    }

    private static String line(Setting<?> setting, String key, @Nullable SourcedValue given) {
        if (given == null) {
            return "# " + key + " is not set: " + setting.help();
        } else if (setting.secret()) {
            return "# " + key + " is set (hidden)" + origin(given);
        } else if (setting.kind().form() != SettingType.Form.MAP) {
            return key + ": " + value(setting, given) + origin(given);
        }
        StringBuilder lines = new StringBuilder(key + ":" + origin(given));
        for (String part : SettingType.parts(given.text())) {
            String[] entry = part.split("=", 2);
            lines.append("\n    " + entry[0].strip() + ": " + quoted(entry[1].strip()));
        }
        return lines.toString();
    }

    private static String value(Setting<?> setting, SourcedValue given) {
        if (setting.kind().isNone(given.text())) {
            return SettingType.NONE;
        }
        String text = String.valueOf(setting.kind().parse(given.text()));
        return switch (setting.kind().form()) {
            case QUOTED -> quoted(text);
            case LIST -> "[" + list(given.text()) + "]";
            default -> text;
        };
    }

    private static String list(String text) {
        return text.isBlank()
                ? ""
                : SettingType.parts(text).stream().map(EffectiveYaml::quoted).collect(Collectors.joining(", "));
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    private static String origin(SourcedValue given) {
        return "  # "
                + switch (given.source()) {
                    case DEFAULT -> "default";
                    default -> given.source().name().toLowerCase(Locale.ROOT) + ": " + given.location();
                };
    }
}
