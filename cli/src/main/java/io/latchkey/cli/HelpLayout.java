package io.latchkey.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.OptionSpec;

/** Groups the top-level commands by topic, and lists a command's own options before its connection options. */
final class HelpLayout {
    private static final Set<String> CONNECTION_OPTIONS = Set.of(
            "--api",
            "--server",
            "--tls",
            "--ca",
            "--token-file",
            "--user",
            "--password-file",
            "--own-password-file",
            "--cert",
            "--key",
            "--cert-password-file",
            "--admin-key-file");

    private HelpLayout() {}

    /** @param groups the names of the top-level commands by heading, in display order */
    static void install(CommandLine root, Map<String, ? extends Collection<String>> groups) {
        root.getSubcommands().values().forEach(HelpLayout::install);
        root.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        root.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, help -> {
            StringBuilder text = new StringBuilder();
            groups.forEach((heading, names) ->
                    text.append(help.createHeading("%n" + heading + ":%n")).append(commands(help, names)));
            return text.toString();
        });
    }

    private static void install(CommandLine command) {
        command.getHelpSectionMap().put(SECTION_KEY_OPTION_LIST, HelpLayout::options);
        command.getHelpSectionMap()
                .put(
                        SECTION_KEY_COMMAND_LIST,
                        help -> commands(help, help.subcommands().keySet()));
        command.getSubcommands().values().forEach(HelpLayout::install);
    }

    /** Lists each command with the first line of its description. */
    private static String commands(Help help, Collection<String> names) {
        int width = 4
                + help.subcommands().keySet().stream()
                        .mapToInt(String::length)
                        .max()
                        .orElse(0);
        TextTable table = TextTable.forColumns(
                help.colorScheme(),
                new Column(width, 2, Column.Overflow.SPAN),
                new Column(help.commandSpec().usageMessage().width() - width, 0, Column.Overflow.WRAP));
        for (String name : names) {
            Help command = help.subcommands().get(name);
            if (command != null) {
                String description =
                        String.join("%n", command.commandSpec().usageMessage().description());
                table.addRowValues(
                        command.commandNamesText(", "),
                        help.colorScheme().text(description.split("%n|\\R", 2)[0]));
            }
        }
        return table.toString();
    }

    private static String options(Help help) {
        List<OptionSpec> visible = help.commandSpec().options().stream()
                .filter(option -> !option.hidden())
                .toList();
        // Server flags and offline commands may reuse these names with another meaning.
        boolean connects =
                visible.stream().anyMatch(option -> option.longestName().equals("--ca"));
        if (!connects) {
            return help.optionList();
        }
        List<OptionSpec> connection = visible.stream()
                .filter(option -> CONNECTION_OPTIONS.contains(option.longestName()) && isShared(option))
                .toList();
        List<OptionSpec> own =
                visible.stream().filter(option -> !connection.contains(option)).toList();
        return list(help, own) + help.createHeading("%nConnection options:%n") + list(help, connection);
    }

    /** Distinguishes a connection option from a command's own option of the same name, such as {@code --user}. */
    private static boolean isShared(OptionSpec option) {
        return option.userObject() instanceof Field field
                && !field.getDeclaringClass().isAnnotationPresent(CommandLine.Command.class);
    }

    private static String list(Help help, List<OptionSpec> options) {
        return help.optionListExcludingGroups(
                options, help.createDefaultLayout(), help.createDefaultOptionSort(), help.parameterLabelRenderer());
    }
}
