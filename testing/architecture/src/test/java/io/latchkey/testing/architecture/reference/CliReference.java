package io.latchkey.testing.architecture.reference;

import static io.latchkey.testing.architecture.reference.Page.code;
import static io.latchkey.testing.architecture.reference.Page.prose;

import io.latchkey.cli.LatchkeyCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.ProcessContext;
import io.latchkey.server.settings.Settings;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the CLI reference from the command definitions. */
final class CliReference {
    /** An option that this many commands share is described once. */
    private static final int COMMON = 7;

    /** Common options that commands accept together, by heading. */
    private static final Map<String, List<String>> GROUPS = new TreeMap<>(Map.of(
            "Connection options",
            List.of(
                    "--api",
                    "--ca",
                    "--token-file",
                    "--user",
                    "--password-file",
                    "--cert",
                    "--key",
                    "--cert-password-file"),
            "Rollout options",
            List.of("--steps", "--hold", "--on-harm", "--exclude", "--allow-unverified")));

    private static final Map<Integer, String> EXIT_CODES = Map.ofEntries(
            Map.entry(ExitCode.OK, "Success."),
            Map.entry(ExitCode.FAILED, "The server rejected the request, or a local error occurred."),
            Map.entry(ExitCode.USAGE, "Usage error."),
            Map.entry(ExitCode.NOT_FOUND, "The namespace, key, version or other object does not exist."),
            Map.entry(ExitCode.CONFLICT, "Conflict, such as a version mismatch or a concurrent update."),
            Map.entry(ExitCode.UNAVAILABLE, "No server is reachable, or the cluster has no leader."),
            Map.entry(ExitCode.NOT_GRANTED, "The lock was not acquired."),
            Map.entry(ExitCode.LOST, "The lock or leadership was lost while the command ran."),
            Map.entry(
                    ExitCode.NOT_ALLOWED,
                    "`access explain`: access is denied. `access status`: anonymous access is allowed."),
            Map.entry(ExitCode.ROLLOUT_ENDED, "The rollout was rolled back, aborted, superseded or cancelled."),
            Map.entry(ExitCode.ROLLOUT_PAUSED, "The rollout is paused."),
            Map.entry(ExitCode.INTERRUPTED, "Interrupted."));

    private CliReference() {}

    static String generate() throws IllegalAccessException {
        ProcessContext context =
                new ProcessContext(Map.of(), "", Path.of("/"), InputStream.nullInputStream(), List::of, end -> {});
        CommandLine root = LatchkeyCommand.commandLine(context);
        List<CommandSpec> commands = descendants(root).toList();
        Stream<List<String>> options = commands.stream()
                .flatMap(command -> arguments(command).stream())
                .filter(row -> row.get(0).contains("--"));
        CommonRows common = new CommonRows(options, COMMON, CliReference::optionName);

        Page page = new Page("CLI reference", "the command definitions");
        page.block("`latchkey COMMAND --help` prints the same information. For a tour, see"
                + " [Using the CLI](../use/command-line.md).");
        page.table(
                List.of("Command", "Description"),
                root.getSubcommands().values().stream()
                        .map(command -> summary(command.getCommandSpec()))
                        .toList());
        page.block("## Exit codes");
        page.table(List.of("Code", "Meaning"), exitCodes());
        page.block("`lock` and `elect` otherwise return the exit code of the command that they run.");
        describeCommon(page, common);
        commands.forEach(command -> describe(page, command, common));
        return page.toString();
    }

    private static String optionName(List<String> row) {
        return row.get(0).replaceAll(".*(--[a-z-]+).*", "$1");
    }

    private static void describeCommon(Page page, CommonRows common) {
        List<String> header = List.of("Option", "Description");
        page.block("## Common options");
        page.table(
                header,
                common.all().stream()
                        .filter(row -> GROUPS.values().stream().noneMatch(group -> group.contains(optionName(row))))
                        .toList());
        GROUPS.forEach((heading, group) -> {
            page.block("### " + heading);
            page.table(
                    header,
                    common.all().stream()
                            .filter(row -> group.contains(optionName(row)))
                            .toList());
        });
    }

    /** Lists the options, with a link in place of each complete group. */
    private static String listCommon(List<String> options) {
        List<String> single = new ArrayList<>(options);
        List<String> links = new ArrayList<>();
        GROUPS.forEach((heading, group) -> {
            if (single.containsAll(group)) {
                single.removeAll(group);
                String name = heading.toLowerCase(Locale.ROOT);
                links.add("[" + name + "](#" + name.replace(' ', '-') + ")");
            }
        });
        return Stream.concat(single.stream().map(Page::code), links.stream()).collect(Collectors.joining(", "));
    }

    private static Stream<CommandSpec> descendants(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .distinct()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .flatMap(command -> Stream.concat(Stream.of(command.getCommandSpec()), descendants(command)));
    }

    private static List<String> summary(CommandSpec command) {
        String link = "[" + code(command.name()) + "](#latchkey-" + command.name() + ")";
        return List.of(
                link, prose(paragraphs(command.usageMessage().description()).get(0)));
    }

    private static List<List<String>> exitCodes() throws IllegalAccessException {
        List<List<String>> rows = new ArrayList<>();
        for (Field constant : ExitCode.class.getFields()) {
            if (constant.getType() == int.class) {
                int value = constant.getInt(null);
                String meaning = Objects.requireNonNull(EXIT_CODES.get(value), "no description for " + constant);
                rows.add(List.of(String.valueOf(value), meaning));
            }
        }
        rows.sort(Comparator.comparing(row -> Integer.valueOf(row.get(0))));
        return rows;
    }

    private static void describe(Page page, CommandSpec command, CommonRows common) {
        page.block((command.parent().parent() == null ? "## " : "### ") + command.qualifiedName());
        paragraphs(command.usageMessage().description()).forEach(text -> page.block(prose(text)));
        List<List<String>> arguments = arguments(command);
        page.table(List.of("Argument", "Description"), common.without(arguments));
        String shared = listCommon(common.namesIn(arguments));
        if (!shared.isEmpty()) {
            page.block("[Common options](#common-options): " + shared + ".");
        }
        if (command.options().stream().anyMatch(CliReference::isSetting)) {
            page.block("Every [server setting](settings.md) is also accepted as a flag.");
        }
        page.preformatted(Stream.of(command.usageMessage().footer())
                .filter(line -> !line.equals(ExitCode.HELP))
                .map(CliReference::expand)
                .collect(Collectors.joining("\n")));
    }

    private static List<List<String>> arguments(CommandSpec command) {
        Stream<OptionSpec> options = command.options().stream()
                .filter(option -> !option.usageHelp() && !option.versionHelp() && !isSetting(option));
        return Stream.<ArgSpec>concat(command.positionalParameters().stream(), options)
                .filter(argument -> !argument.hidden())
                .map(argument -> List.of(code(syntax(argument)), prose(String.join(" ", argument.description()))))
                .toList();
    }

    private static boolean isSetting(OptionSpec option) {
        return option.command().optionsMap().containsKey(Settings.CLIENT_TICK_TIME_MS.flag())
                && Settings.ALL.stream().anyMatch(setting -> setting.flag().equals(option.longestName()));
    }

    private static String syntax(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
        }
        String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
        return argument.arity().min() == 0 ? "[" + label + "]" : label;
    }

    private static List<String> paragraphs(String... description) {
        return expand(String.join("\n", description))
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }

    /** Help texts are format strings. */
    private static String expand(String help) {
        return help.replace("%n", "\n").replace("%%", "%");
    }
}
