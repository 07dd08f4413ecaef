package io.latchkey.cli.server;

import io.latchkey.cli.LatchkeyCommand;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of {@code latchkey server}.
 *
 * @param file a Latchkey YAML file or a zoo.cfg, or null
 * @param settings the settings given as flags
 * @param parent the ID of the process whose exit stops the server, or null
 * @param rehearse whether to run a {@link ClassArchiveRun} first, and to ignore environment variables
 */
public record ServerArguments(
        @Nullable Path file,
        Map<Setting<?>, String> settings,
        @Nullable Long parent,
        boolean rehearse) {
    static final String COMMAND = "server";
    static final String CONFIG = "--config";
    static final String CONFIG_SHORT = "-c";
    /** Watches standard input instead of a parent process. */
    static final long STANDARD_INPUT = 0;

    public ServerArguments {
        settings = Map.copyOf(settings);
    }

    /**
     * Parses a simple command line: {@code server}, {@code --config FILE} and {@code --name VALUE} settings, each at
     * most once. Scripts and service managers start servers this way. This takes a millisecond, whereas building
     * picocli's model takes as long as JVM startup.
     *
     * @return the same as {@link ServerCommand#arguments}, or null if the command line contains anything else, such as
     *     an error or {@code --help}, which {@link LatchkeyCommand} must handle
     */
    public static @Nullable ServerArguments parseSimple(String... args) {
        if (args.length % 2 == 0 || !args[0].equals(COMMAND)) {
            return null;
        }
        Map<String, String> given = new LinkedHashMap<>();
        for (int i = 1; i < args.length; i += 2) {
            String value = args[i + 1];
            boolean special = value.isEmpty() || value.startsWith("-") || value.startsWith("@");
            String name = args[i].equals(CONFIG_SHORT) ? CONFIG : args[i];
            if (special || given.put(name, value) != null) {
                return null;
            }
        }
        String file = given.remove(CONFIG);
        Map<Setting<?>, String> settings = new LinkedHashMap<>();
        for (Setting<?> setting : Settings.ALL) {
            String value = given.remove(setting.flag());
            if (value != null) {
                settings.put(setting, value);
            }
        }
        if (!given.isEmpty()) {
            return null;
        }
        try {
            return new ServerArguments(file == null ? null : Path.of(file), settings, null, false);
        } catch (InvalidPathException e) {
            return null;
        }
    }
}
