package io.latchkey.cli.data;

import io.latchkey.cli.server.ServerArguments;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.ProcessContext;
import io.latchkey.server.backup.ImportTarget;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Determines the data directory for commands that work on a stopped server's files. It defaults to that of the local
 * service, because a command that wrote elsewhere would succeed and the service would start with its old data.
 */
final class ServerDataOptions {
    /** The packaged service's defaults, for hosts that do not run it with systemd. */
    private static final Service SERVICE =
            new Service(Path.of("/etc/latchkey/latchkey.yaml"), Path.of("/var/lib/latchkey"), "systemctl");

    private final Service service;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "The server's data directory (data.dir). Default: the value in the --config file.")
    private @Nullable Path dataDir;

    @Option(
            names = "--data-log-dir",
            paramLabel = "DIR",
            description = "The server's journal directory (data.logDir), if it is separate.")
    private @Nullable Path logDir;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description =
                    "The server's configuration file (Latchkey YAML or zoo.cfg). Default: the configuration of the local"
                            + " service, if installed; otherwise the data directory is ./data.")
    private @Nullable Path config;

    ServerDataOptions() {
        this(SERVICE);
    }

    ServerDataOptions(Service service) {
        this.service = service;
    }

    /**
     * The local service.
     *
     * @param config its settings file
     * @param startedIn its working directory
     * @param systemctl the program that queries systemd, whose result takes precedence
     */
    record Service(Path config, Path startedIn, String systemctl) {}

    /**
     * How a server is started.
     *
     * @param file its settings file, or null
     * @param workingDirectory its working directory, the base of relative paths
     * @param flags its command-line flags
     */
    private record LaunchSpec(
            @Nullable Path file,
            Path workingDirectory,
            Map<String, String> environment,
            Map<Setting<?>, String> flags) {
        private static final String NAME = "latchkey.service";
        /** Unit properties that change the service's view of paths or variables in ways that are not modelled here. */
        private static final List<String> UNSUPPORTED_PROPERTIES =
                List.of("RootDirectory", "RootImage", "BindPaths", "PassEnvironment", "UnsetEnvironment");

        private static final List<String> PROPERTIES = Stream.concat(
                        Stream.of("LoadState", "ExecStart", "WorkingDirectory", "Environment", "EnvironmentFiles"),
                        UNSUPPORTED_PROPERTIES.stream())
                .toList();

        private static final Pattern COMMAND = Pattern.compile("argv\\[]=(.*?) ; ");
        /** Matches an assignment, which is quoted if it contains spaces. */
        private static final Pattern ASSIGNMENT = Pattern.compile("(?<!\\S)(\"?)(LATCHKEY_DATA_\\w+)=(.*?)\\1(?!\\S)");

        private static final Pattern FILE = Pattern.compile("(.*) \\(ignore_errors=(yes|no)\\)");
        private static final Pattern LINE =
                Pattern.compile("\\s*(LATCHKEY_DATA_\\w+)\\s*=\\s*(['\"]?)([^'\"\\\\]*)\\2\\s*");

        /**
         * Queries systemd for how it starts the server, including any overrides of the unit.
         *
         * @param systemctl the program to run
         * @return null if systemd is not running or has no such service
         * @throws IOException if its output is incomplete or a referenced file is unreadable
         */
        static @Nullable LaunchSpec ofUnit(String systemctl) throws IOException {
            List<String> question = Stream.concat(
                            Stream.of(systemctl, "show", NAME),
                            PROPERTIES.stream().map(name -> "--property=" + name))
                    .toList();
            String response;
            try {
                Process requested = new ProcessBuilder(question)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
                response = new String(requested.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                return null; // The program does not exist.
            }
            return response.lines().anyMatch("LoadState=loaded"::equals) ? read(response) : null;
        }

        /** {@code systemctl show} prints the unit before expansion, so only literal values can be trusted. */
        private static void requireLiteralValues(String response) throws IOException {
            for (String property : UNSUPPORTED_PROPERTIES) {
                if (!value(response, property).isEmpty()) {
                    throw new IOException(NAME + " sets " + property);
                }
            }
            if (value(response, "ExecStart").contains("$")) {
                throw new IOException("ExecStart of " + NAME + " contains a variable that systemd expands at startup");
            }
            if (value(response, "WorkingDirectory").matches("[-!]?~")) {
                throw new IOException("WorkingDirectory of " + NAME + " is the service user's home directory");
            }
            if (response.lines().anyMatch(line -> line.matches("EnvironmentFiles=.*[*?\\[].*"))) {
                throw new IOException("EnvironmentFile of " + NAME + " contains a wildcard");
            }
        }

        private static LaunchSpec read(String response) throws IOException {
            requireLiteralValues(response);
            Matcher command = COMMAND.matcher(value(response, "ExecStart"));
            List<String> words = command.find() && command.group(1).matches("(\\S*/)?latchkey server( .*)?")
                    ? Arrays.stream(command.group(1).split(" "))
                            .skip(1)
                            .flatMap(word -> word.startsWith("--") ? Stream.of(word.split("=", 2)) : Stream.of(word))
                            .toList()
                    : List.of();
            String variables = value(response, "Environment");
            if (variables.contains("[unprintable]")) {
                throw new IOException("systemctl cannot print the whole environment of " + NAME);
            }
            Map<String, String> environment = new HashMap<>();
            ASSIGNMENT.matcher(variables).results().forEach(found -> environment.put(found.group(2), found.group(3)));
            for (String file : response.lines()
                    .filter(line -> line.startsWith("EnvironmentFiles="))
                    .toList()) {
                environment.putAll(variables(file.substring(file.indexOf('=') + 1)));
            }
            // A leading minus means that the directory may be missing.
            Path startedIn =
                    Path.of("/").resolve(value(response, "WorkingDirectory").replaceFirst("^[-!]", ""));
            ServerArguments arguments = ServerArguments.parseSimple(words.toArray(String[]::new));
            if (arguments == null) {
                throw new IOException("the local service does not run 'latchkey server' directly");
            }
            Path file = arguments.file() == null ? null : startedIn.resolve(arguments.file());
            return new LaunchSpec(file, startedIn, environment, arguments.settings());
        }

        private static String value(String response, String property) {
            return response.lines()
                    .filter(line -> line.startsWith(property + "="))
                    .map(line -> line.substring(property.length() + 1))
                    .findFirst()
                    .orElse("");
        }

        /** Reads the variables of the service's environment file. */
        private static Map<String, String> variables(String named) throws IOException {
            Matcher file = FILE.matcher(named);
            Map<String, String> variables = new HashMap<>();
            if (!file.matches() || (file.group(2).equals("yes") && Files.notExists(Path.of(file.group(1))))) {
                return variables;
            }
            for (String line : Files.readAllLines(Path.of(file.group(1)))) {
                Matcher variable = LINE.matcher(line);
                if (variable.matches()) {
                    variables.put(variable.group(1), variable.group(3).strip());
                } else if (line.strip().startsWith("LATCHKEY_DATA_")) {
                    throw new IOException("cannot parse this line of " + file.group(1) + ": " + line);
                }
            }
            return variables;
        }
    }

    /**
     * A server's directories.
     *
     * @param logDir the journal directory, which may equal the data directory
     * @param start a description of how the server is started
     */
    record DataDirectories(Path dataDir, Path logDir, String start) {}

    /** @throws CliException if the directory is ambiguous; the message names the option to use */
    DataDirectories find(ProcessContext context) {
        return find(context, false);
    }

    /** @param replacing whether the user expects existing data, so that a missing ./data is the wrong directory */
    DataDirectories find(ProcessContext context, boolean replacing) {
        return dataDir == null ? configured(context, replacing) : typed(dataDir, context);
    }

    private DataDirectories configured(ProcessContext context, boolean replacing) {
        LaunchSpec ofService;
        DataDirectories place;
        try {
            ofService = startOfService(context);
            place = ofService != null
                            && (config == null || config.toAbsolutePath().equals(ofService.file()))
                    ? place(ofService)
                    : placeHere(config, context);
        } catch (ConfigException | IOException e) {
            throw ambiguous("cannot determine the server's data directory: " + e.getMessage());
        }
        Path here = context.workingDirectory().resolve("data");
        if (config == null && ofService != null && !here.equals(place.dataDir()) && ImportTarget.hasData(here, here)) {
            throw ambiguous("the local service stores its data in " + place.dataDir() + ", but " + here
                    + " also contains server data");
        }
        if (config == null && ofService == null && replacing && here.equals(place.dataDir()) && Files.notExists(here)) {
            throw ambiguous("cannot find the data directory to replace: this host has no Latchkey service, and " + here
                    + " does not exist");
        }
        return place;
    }

    private static CliException ambiguous(String reason) {
        return new CliException(ExitCode.USAGE, reason + "; specify it with --data-dir DIR");
    }

    /** Returns null if this host has no service. */
    private @Nullable LaunchSpec startOfService(ProcessContext context) throws IOException {
        LaunchSpec ofUnit = LaunchSpec.ofUnit(service.systemctl());
        return ofUnit == null && Files.exists(service.config())
                ? new LaunchSpec(service.config(), service.startedIn(), context.environment(), Map.of())
                : ofUnit;
    }

    private DataDirectories place(LaunchSpec ofService) throws ConfigException {
        return place(ofService, "start the service, for example with: systemctl start latchkey");
    }

    private DataDirectories placeHere(@Nullable Path file, ProcessContext context) throws ConfigException {
        LaunchSpec start = new LaunchSpec(file, context.workingDirectory(), context.environment(), Map.of());
        DataDirectories place = place(start, "");
        Path logs = place.logDir().equals(place.dataDir()) ? null : place.logDir();
        return new DataDirectories(place.dataDir(), place.logDir(), command(file, place.dataDir(), logs));
    }

    private DataDirectories place(LaunchSpec start, String how) throws ConfigException {
        ResolvedSettings settings = SettingsLoader.load(start.file(), start.environment(), start.flags());
        Path data =
                Objects.requireNonNull(settings.find(Settings.DATA_DIR, start.workingDirectory()), "it has a default");
        Path logs = logDir == null ? settings.find(Settings.LOG_DIR, start.workingDirectory()) : logDir;
        return new DataDirectories(data, logs == null ? data : logs, how);
    }

    private DataDirectories typed(Path typed, ProcessContext context) {
        DataDirectories ofService = ofService(context);
        Path wanted = context.workingDirectory().resolve(typed).normalize();
        if (ofService != null && wanted.equals(ofService.dataDir()) && logDir == null) {
            return ofService;
        }
        if (ofService != null && !wanted.equals(ofService.dataDir()) && isAround(wanted, ofService.dataDir())) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the local service stores its data in " + ofService.dataDir() + " and would not read " + typed
                            + "; omit --data-dir, or pass --data-dir " + ofService.dataDir());
        }
        return new DataDirectories(typed, logDir == null ? typed : logDir, command(null, typed, logDir));
    }

    private boolean isAround(Path wanted, Path ofService) {
        return ofService.startsWith(wanted) || wanted.equals(service.startedIn());
    }

    /**
     * Returns null if there is no service or its directories are uncertain. An explicit directory does not need them.
     */
    private @Nullable DataDirectories ofService(ProcessContext context) {
        try {
            LaunchSpec start = startOfService(context);
            return start == null ? null : place(start);
        } catch (ConfigException | IOException e) {
            return null;
        }
    }

    private static String command(@Nullable Path file, Path data, @Nullable Path logs) {
        return file != null
                ? "start with: latchkey server --config " + file
                : "start with: latchkey server --data-dir " + data + (logs == null ? "" : " --data-log-dir " + logs);
    }
}
