package io.latchkey.cli;

import io.latchkey.cli.access.AccessCommand;
import io.latchkey.cli.access.AuditCommand;
import io.latchkey.cli.access.LoginCommand;
import io.latchkey.cli.access.LogoutCommand;
import io.latchkey.cli.access.RolesCommand;
import io.latchkey.cli.access.TokensCommand;
import io.latchkey.cli.access.UsersCommand;
import io.latchkey.cli.cluster.BackupCommand;
import io.latchkey.cli.cluster.LeaderCommand;
import io.latchkey.cli.cluster.MembersCommand;
import io.latchkey.cli.cluster.MemoryCommand;
import io.latchkey.cli.cluster.ServicesCommand;
import io.latchkey.cli.cluster.StatusCommand;
import io.latchkey.cli.cluster.WebhooksCommand;
import io.latchkey.cli.config.delivery.DeliveryCommand;
import io.latchkey.cli.config.description.DescribeCommand;
import io.latchkey.cli.config.draft.DraftsCommand;
import io.latchkey.cli.config.gray.GrayCommand;
import io.latchkey.cli.config.publish.NamespaceCommand;
import io.latchkey.cli.config.publish.PutCommand;
import io.latchkey.cli.config.publish.RmCommand;
import io.latchkey.cli.config.publish.RollbackCommand;
import io.latchkey.cli.config.publish.RolloutCommand;
import io.latchkey.cli.config.read.GetCommand;
import io.latchkey.cli.config.read.HistoryCommand;
import io.latchkey.cli.config.read.LsCommand;
import io.latchkey.cli.config.read.ReleasesCommand;
import io.latchkey.cli.config.read.SearchCommand;
import io.latchkey.cli.config.read.ShowReleaseCommand;
import io.latchkey.cli.config.read.WatchCommand;
import io.latchkey.cli.config.value.EncryptCommand;
import io.latchkey.cli.config.value.FormatsCommand;
import io.latchkey.cli.data.ExportZooKeeperCommand;
import io.latchkey.cli.data.ImportZooKeeperCommand;
import io.latchkey.cli.data.InspectCommand;
import io.latchkey.cli.data.RestoreCommand;
import io.latchkey.cli.files.ApplyCommand;
import io.latchkey.cli.files.CopyCommand;
import io.latchkey.cli.files.DiffCommand;
import io.latchkey.cli.files.ExportCommand;
import io.latchkey.cli.files.ImportCommand;
import io.latchkey.cli.files.SyncCommand;
import io.latchkey.cli.init.InitCommand;
import io.latchkey.cli.kubernetes.ReconcileCommand;
import io.latchkey.cli.locks.ElectCommand;
import io.latchkey.cli.locks.LockCommand;
import io.latchkey.cli.locks.LocksCommand;
import io.latchkey.cli.server.ConfigCommand;
import io.latchkey.cli.server.DevCommand;
import io.latchkey.cli.server.ServerCommand;
import io.latchkey.cli.server.SettingOptions;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.CommandOutput;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.ProcessContext;
import io.latchkey.server.settings.NameSuggester;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.SimilarSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.UnmatchedArgumentException;

/** The root command, which registers all other commands. */
@Command(
        name = "latchkey",
        mixinStandardHelpOptions = true,
        versionProvider = LatchkeyCommand.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        description = "Distributed lock service and configuration center, compatible with ZooKeeper clients.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  latchkey dev --servers 3                     start three local servers",
            "  latchkey init a.example b.example c.example  create a secure cluster",
            "  latchkey put app/greeting hello              publish a configuration value",
            "  latchkey lock nightly-job -- ./backup.sh     run a command under a lock",
            "",
            "Run 'latchkey COMMAND --help' for details. " + ExitCode.HELP
        })
public final class LatchkeyCommand implements ClientCommand.RootCommand {
    private static final String COMPLETION = "completion";

    private final ProcessContext context;

    private LatchkeyCommand(ProcessContext context) {
        this.context = context;
    }

    @Override
    public ProcessContext context() {
        return context;
    }

    /**
     * Builds the command line. Running it without a command prints the help and is a usage error.
     *
     * @param typed the arguments; if they start with a command, only that command is registered, because modeling all commands takes
     *     longer than most of them run
     */
    public static CommandLine commandLine(ProcessContext context, String... typed) {
        String[] args = CommandAliases.resolve(typed);
        CommandLine root = new CommandLine(new LatchkeyCommand(context));
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        Map<String, Set<String>> headings = new LinkedHashMap<>();
        groups().forEach((heading, group) -> {
            commands.putAll(group);
            headings.put(heading, group.keySet());
        });
        Supplier<Object> only = args.length == 0 || args[0].equals(COMPLETION) ? null : commands.get(args[0]);
        if (only != null) {
            root.addSubcommand(only.get());
        } else {
            commands.values().forEach(command -> root.addSubcommand(command.get()));
        }
        root.getSubcommands().values().forEach(LatchkeyCommand::addExitCodes);
        HelpLayout.install(root, headings);
        root.setExpandAtFiles(false); // Keep arguments that start with @ literal.
        root.setCaseInsensitiveEnumValuesAllowed(true);
        EnvironmentDefaults defaults = new EnvironmentDefaults(context.environment(), context.userName(), args);
        root.setParameterExceptionHandler(new UsageErrorHandler(defaults));
        root.setExecutionExceptionHandler(new UnexpectedFailureHandler());
        root.setDefaultValueProvider(defaults);
        root.setExecutionStrategy(
                result -> result.hasSubcommand() || result.isUsageHelpRequested() || result.isVersionHelpRequested()
                        ? new CommandLine.RunLast().execute(result)
                        : help(root));
        return root;
    }

    /** Appends the exit codes to a command's examples, unless it lists its own. */
    private static void addExitCodes(CommandLine command) {
        CommandLine.Model.UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        List<String> footer = new ArrayList<>(List.of(usage.footer()));
        if (!footer.getLast().startsWith("Exit codes:")) {
            footer.addAll(List.of("", ExitCode.HELP));
            usage.footer(footer.toArray(String[]::new));
        }
        command.getSubcommands().values().forEach(LatchkeyCommand::addExitCodes);
    }

    /** Runs the command. */
    public static int execute(CommandLine root, String... typed) {
        String[] args = CommandAliases.resolve(typed);
        String[] sound;
        try {
            sound = DashedValue.escapeValue(root, args);
        } catch (CliException e) {
            CommandOutput err = CommandOutput.err(root);
            err.println("latchkey " + args[0] + ": " + String.valueOf(e.getMessage()));
            err.flush();
            return e.exitCode();
        }
        return root.execute(sound);
    }

    /** All commands by help heading, in display order. */
    private static Map<String, Map<String, Supplier<Object>>> groups() {
        Map<String, Map<String, Supplier<Object>>> groups = new LinkedHashMap<>();
        Map<String, Supplier<Object>> common = group(groups, "Common commands");
        common.put("dev", DevCommand::new);
        common.put("get", GetCommand::new);
        common.put("put", PutCommand::new);
        common.put("ls", LsCommand::new);
        common.put("history", HistoryCommand::new);
        common.put("rollback", RollbackCommand::new);
        common.put("apply", ApplyCommand::new);
        common.put("lock", LockCommand::new);
        common.put("locks", LocksCommand::new);
        common.put("init", InitCommand::new);
        common.put("status", StatusCommand::new);
        common.put("backup", BackupCommand::new);
        Map<String, Supplier<Object>> configuration = group(groups, "Configuration commands");
        configuration.put("rm", RmCommand::new);
        configuration.put("describe", DescribeCommand::new);
        configuration.put("search", SearchCommand::new);
        configuration.put("watch", WatchCommand::new);
        configuration.put("delivery", DeliveryCommand::new);
        configuration.put("releases", ReleasesCommand::new);
        configuration.put("release", ShowReleaseCommand::new);
        configuration.put("drafts", DraftsCommand::new);
        configuration.put("gray", GrayCommand::new);
        configuration.put("rollout", RolloutCommand::new);
        configuration.put("namespace", NamespaceCommand::new);
        configuration.put("encrypt", EncryptCommand::new);
        configuration.put("formats", FormatsCommand::new);
        Map<String, Supplier<Object>> cluster = group(groups, "Cluster commands");
        cluster.put("server", () -> SettingOptions.addTo(new CommandLine(new ServerCommand())));
        cluster.put("config", () -> SettingOptions.addTo(new CommandLine(new ConfigCommand())));
        cluster.put("memory", MemoryCommand::new);
        cluster.put("services", ServicesCommand::new);
        cluster.put("members", MembersCommand::new);
        cluster.put("leader", LeaderCommand::new);
        cluster.put("reconcile", ReconcileCommand::new);
        cluster.put("webhooks", WebhooksCommand::new);
        Map<String, Supplier<Object>> security = group(groups, "Security commands");
        security.put("login", LoginCommand::new);
        security.put("logout", LogoutCommand::new);
        security.put("users", UsersCommand::new);
        security.put("roles", RolesCommand::new);
        security.put("tokens", TokensCommand::new);
        security.put("access", AccessCommand::new);
        security.put("audit", AuditCommand::new);
        Map<String, Supplier<Object>> data = group(groups, "Data commands");
        data.put("import", () -> new CommandLine(new ImportCommand()).addSubcommand(new ImportZooKeeperCommand()));
        data.put("export", () -> new CommandLine(new ExportCommand()).addSubcommand(new ExportZooKeeperCommand()));
        data.put("diff", DiffCommand::new);
        data.put("copy", CopyCommand::new);
        data.put("sync", SyncCommand::new);
        data.put("restore", RestoreCommand::new);
        data.put("inspect", InspectCommand::new);
        Map<String, Supplier<Object>> other = group(groups, "Other commands");
        other.put("elect", ElectCommand::new);
        other.put(COMPLETION, CompletionCommand::new);
        return groups;
    }

    private static Map<String, Supplier<Object>> group(
            Map<String, Map<String, Supplier<Object>>> groups, String heading) {
        return groups.computeIfAbsent(heading, absent -> new LinkedHashMap<>());
    }

    private static int help(CommandLine root) {
        CommandOutput.err(root).printHelp(root);
        return ExitCode.USAGE;
    }

    /** Prints the stack trace like picocli's own handler, but escaped, because its messages may quote a value. */
    private static final class UnexpectedFailureHandler implements CommandLine.IExecutionExceptionHandler {
        @Override
        public int handleExecutionException(Exception e, CommandLine command, CommandLine.ParseResult parsed) {
            CommandOutput err = CommandOutput.err(command);
            e.printStackTrace(err);
            err.flush();
            return command.getCommandSpec().exitCodeOnExecutionException();
        }
    }

    /** Reports the version from the jar's manifest. A build without a jar has none. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = LatchkeyCommand.class.getPackage().getImplementationVersion();
            return new String[] {
                "Latchkey " + (version == null ? "(development build)" : version), "Java " + Runtime.version()
            };
        }
    }

    /**
     * Handles a value for {@code latchkey put} that starts with a dash, such as {@code -Xmx512m}, which the parser
     * would treat as an option. A value such as {@code -mx512m} would even be parsed as several short options,
     * publishing an unintended value.
     */
    private static final class DashedValue {
        private static final String PUT = "put";
        private static final String END_OF_OPTIONS = "--";

        private final Map<String, OptionSpec> options;
        private final List<Integer> plain = new ArrayList<>();
        private final List<Integer> dashed = new ArrayList<>();
        private boolean settled;

        private DashedValue(Map<String, OptionSpec> options) {
            this.options = options;
        }

        /**
         * Returns the arguments, with a word that can only be the value moved after {@code --}.
         *
         * @throws CliException if the word is ambiguous
         */
        static String[] escapeValue(CommandLine root, String... args) {
            CommandLine put = root.getSubcommands().get(PUT);
            if (put == null || args.length == 0 || !args[0].equals(PUT)) {
                return args;
            }
            DashedValue line = new DashedValue(put.getCommandSpec().optionsMap());
            line.read(args);
            return line.settled || line.plain.size() != 1 || line.dashed.size() != 1 ? args : line.mark(args);
        }

        private void read(String... args) {
            for (int i = 1; i < args.length && !settled; i++) {
                String word = args[i];
                OptionSpec option = options.get(word);
                if (option != null) {
                    i += option.arity().min();
                    settled = option.usageHelp() || word.equals("--file");
                } else if (word.startsWith(END_OF_OPTIONS)) {
                    settled = word.equals(END_OF_OPTIONS) || word.startsWith("--file=");
                } else if (word.startsWith("-") && word.length() > 1) {
                    dashed.add(i);
                } else {
                    plain.add(i);
                }
            }
        }

        private String[] mark(String... args) {
            int at = dashed.get(0);
            String value = args[at];
            String key = args[plain.get(0)];
            String option = value.substring(0, 2);
            if (at < plain.get(0)) {
                return args;
            }
            OptionSpec known = options.get(option);
            if (known != null) {
                String otherwise = known.arity().max() == 0
                        ? ""
                        : "; to use the option, write: " + option + " " + value.substring(2);
                throw new CliException(
                        ExitCode.USAGE,
                        "'" + value + "' is ambiguous: it can be the value or the option " + option
                                + "; nothing was changed. To publish it, write: latchkey put " + key + " -- " + value
                                + otherwise);
            }
            List<String> marked = new ArrayList<>(List.of(args));
            marked.remove(at);
            marked.add(END_OF_OPTIONS);
            marked.add(value);
            return marked.toArray(String[]::new);
        }
    }

    @Command(
            name = "completion",
            description = "Print a shell completion script for commands, options, namespaces and keys.",
            footer = {
                "  eval \"$(latchkey completion bash)\"  add this line to ~/.bashrc",
                "  eval \"$(latchkey completion zsh)\"   add this line to ~/.zshrc"
            })
    private static final class CompletionCommand extends ClientCommand {
        /** The supported shells. */
        enum Shell {
            bash,
            zsh
        }

        @Parameters(paramLabel = "SHELL", description = "${COMPLETION-CANDIDATES}")
        private Shell shell = Shell.bash;

        @Override
        protected int run() {
            CommandLine root = spec().root().commandLine();
            // The script works in both shells; in zsh it loads the bash completion support.
            String script = AutoComplete.bash(root.getCommandName(), root) + names();
            out().printExact(shell == Shell.zsh ? "autoload -Uz compinit && compinit\n" + script : script);
            return ExitCode.OK;
        }

        private static String names() {
            try (InputStream script = CompletionCommand.class.getResourceAsStream("complete-names.sh")) {
                return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /**
     * Handles usage errors. Prints the error first, followed by a synopsis without the options.
     *
     * @param defaults identifies the values that came from environment variables
     */
    private record UsageErrorHandler(EnvironmentDefaults defaults) implements IParameterExceptionHandler {
        /** Matches the start of the parser's message for a malformed value. */
        private static final Pattern VALUE = Pattern.compile(
                "Invalid value for (?:option '(\\S+)'(?: \\(.+?\\))?|positional parameter at index \\S+ \\((.+?)\\)): (.*)");

        private static final Pattern CHOICE = Pattern.compile("expected one of \\[(.*)] \\(case-\\w+\\) but was (.*)");
        private static final Pattern TOO_FEW =
                Pattern.compile("option '(\\S+)' at index \\d+ \\((.*)\\) requires at least (\\d+) values.*");

        /** Hints for input that is valid in another command or form, keyed by the start of the error. */
        private static final Map<String, String> HINTS = Map.of(
                "latchkey get: unknown option --version",
                "to read an old version, use: latchkey history KEY --version N",
                "latchkey roles set: unknown option --rule",
                "rules follow the role name: latchkey roles set NAME \"read orders/\"",
                "latchkey leader transfer: unexpected argument",
                "specify the new leader with --to ID",
                "latchkey inspect show: Missing required parameter: 'DIR'",
                "the zxid comes first, for example: latchkey inspect show 3:1042 DIR");

        @Override
        public int handleParseException(ParameterException e, String[] args) {
            CommandLine command = e.getCommandLine();
            String name = command.getCommandSpec().qualifiedName();
            CommandOutput err = CommandOutput.err(command);
            err.println(withHint(name + ": " + problem(e)));
            command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
            err.printSynopsis(command);
            err.println("Run '" + name + " --help' for options and examples.");
            err.flush();
            return ExitCode.USAGE;
        }

        private String problem(ParameterException e) {
            return e instanceof UnmatchedArgumentException unmatched
                    ? unmatched(e.getCommandLine(), unmatched)
                    : simplifyMessage(String.valueOf(e.getMessage()), e.getArgSpec());
        }

        private static String unmatched(CommandLine command, UnmatchedArgumentException e) {
            // Omit the text after the equals sign, which may be a secret.
            String word = e.getUnmatched().get(0).replaceFirst("^(--[^=]+)=.*", "$1");
            CommandSpec spec = command.getCommandSpec();
            if (e.isUnknownOption()) {
                // Skip single-letter options, which are all close to each other, and hidden ones.
                Set<String> options = spec.optionsMap().keySet().stream()
                        .filter(option -> option.length() > 2 && word.length() > 2)
                        .filter(option -> !spec.findOption(option).hidden())
                        .collect(Collectors.toSet());
                return "unknown option " + word
                        + (has(spec, "COMMAND")
                                ? "; to pass it to COMMAND, write -- before COMMAND"
                                : suggestions(spec, options, word));
            }
            if (command.getParent() == null && word.equals("unlock")) {
                return "unknown command 'unlock': a lock is released when its holder exits; to force-release it, run:"
                        + " latchkey locks NAME --force-release --reason TEXT";
            }
            Set<String> commands = command.getSubcommands().keySet();
            return commands.isEmpty()
                    ? "unexpected argument '" + word + "'"
                            + (has(spec, "VALUE") ? "; quote a value that contains spaces" : "")
                    : "unknown command '" + word + "'" + NameSuggester.suggest(commands, word);
        }

        /** Suggests options, including all that match if the first part of a long name was omitted. */
        private static String suggestions(CommandSpec spec, Set<String> options, String word) {
            String end = word.replaceFirst("^-+", "-");
            List<String> longer = options.stream()
                    .filter(option -> end.length() > 2 && option.endsWith(end))
                    .sorted()
                    .toList();
            if (!longer.isEmpty()) {
                return "; did you mean " + String.join(", ", longer) + "?";
            }
            boolean hasSettings =
                    spec.userObject() instanceof ServerCommand || spec.userObject() instanceof ConfigCommand;
            String setting = hasSettings ? SimilarSettings.suggest(word, Setting::flag) : "";
            return setting.isEmpty() ? NameSuggester.suggest(options, word) : setting;
        }

        private static boolean has(CommandSpec spec, String parameter) {
            return spec.positionalParameters().stream()
                    .anyMatch(p -> p.paramLabel().equals(parameter));
        }

        private String simplifyMessage(String message, @Nullable ArgSpec argument) {
            Matcher few = TOO_FEW.matcher(message);
            if (few.matches()) {
                return few.group(1) + " requires " + few.group(3) + " values: " + few.group(1)
                        + (" " + few.group(2)).repeat(Integer.parseInt(few.group(3)));
            }
            Matcher value = VALUE.matcher(message);
            if (!value.matches()) {
                return message;
            }
            String variable = argument instanceof OptionSpec option ? defaults.sourceOf(option) : null;
            String typed = value.group(1) != null ? value.group(1) : value.group(2);
            String problem = CHOICE.matcher(value.group(3))
                    .replaceFirst("must be one of $1, but is $2")
                    .replaceFirst("is not an? (int|long)$", "is not an integer")
                    .replace("is not a boolean", "must be true or false");
            return (variable == null ? typed : "environment variable " + variable) + ": " + problem;
        }

        /** Appends a hint to the error if one is known. */
        private static String withHint(String problem) {
            return HINTS.entrySet().stream()
                    .filter(known -> problem.startsWith(known.getKey()))
                    .map(known -> problem + "; " + known.getValue())
                    .findFirst()
                    .orElse(problem);
        }
    }
}
