package io.latchkey.cli.server;

import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Generates a flag for each server setting from the settings table. */
public final class SettingOptions {
    private static final String HEADING = String.format(
            "%nSettings (also available as keys in FILE and as variables such as LATCHKEY_CLIENT_PORT;%nflags"
                    + " override variables, which override FILE):%n");

    private SettingOptions() {}

    public static CommandLine addTo(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        List<OptionSpec> own =
                spec.options().stream().filter(option -> !option.hidden()).toList();
        List<OptionSpec> settings =
                Settings.ALL.stream().map(SettingOptions::option).toList();
        settings.forEach(spec::addOption);
        // Avoid a picocli option group, which rebuilds the text of all its options whenever one is read and would cost
        // an eighth of the server's startup time.
        spec.usageMessage()
                .sectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                        help -> help.optionListExcludingGroups(own)
                                + HEADING
                                + help.optionListExcludingGroups(settings));
        return command;
    }

    private static OptionSpec option(Setting<?> setting) {
        String fallback = setting.defaultValue() == null ? "" : " Default: " + setting.defaultValue() + ".";
        String seen = setting.secret()
                ? " Visible to all users of the machine when passed as a flag; prefer " + setting.variable() + "."
                : "";
        return OptionSpec.builder(setting.flag())
                .paramLabel("VALUE")
                .type(String.class)
                .description("(" + setting.name() + ") " + setting.help() + "." + fallback + seen)
                .build();
    }

    /** Returns the flags on the command line that was just parsed. */
    static Map<Setting<?>, String> given(CommandSpec spec) {
        Map<Setting<?>, String> flags = new LinkedHashMap<>();
        CommandLine.ParseResult parsed = spec.commandLine().getParseResult();
        for (Setting<?> setting : Settings.ALL) {
            String value = parsed.matchedOptionValue(setting.flag(), null);
            if (value != null) {
                flags.put(setting, value);
            }
        }
        return flags;
    }
}
