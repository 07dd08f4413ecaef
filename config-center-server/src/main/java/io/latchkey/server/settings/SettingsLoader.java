package io.latchkey.server.settings;

import io.latchkey.server.common.TextFile;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.settings.SourcedValue.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Merges all sources of settings. In order of precedence, they are flags, the environment, the file and the defaults.
 */
public final class SettingsLoader {
    private static final long FILE_BYTES_MAX = 1 << 20;

    /** ZooKeeper also accepts {@code key: value} and {@code key value}. None of these keys is a Latchkey setting. */
    private static final String ZOOKEEPER_LINE =
            "(tickTime|initLimit|syncLimit|dataDir|dataLogDir|clientPort|clientPortAddress|server\\.\\d+)[\\s:=].*";

    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*[#!][^\\r\\n]*");

    private static final Comparator<Setting<?>> BY_NAME = Comparator.comparing(Setting::name);

    private final Map<String, String> environment;
    private final Map<Setting<?>, String> flags;
    private final ValidationErrors problems = new ValidationErrors();
    private final List<String> notices = new ArrayList<>();

    private SettingsLoader(Map<String, String> environment, Map<Setting<?>, String> flags) {
        this.environment = environment;
        this.flags = flags;
    }

    /**
     * @param file a Latchkey YAML file or a zoo.cfg, or null
     * @param environment all variables; those without the prefix {@code LATCHKEY_} are ignored
     * @param flags the command-line flags
     * @throws ConfigException with all errors
     */
    public static ResolvedSettings load(
            @Nullable Path file, Map<String, String> environment, Map<Setting<?>, String> flags)
            throws ConfigException {
        return new SettingsLoader(environment, flags).load(file);
    }

    private ResolvedSettings load(@Nullable Path file) throws ConfigException {
        Map<Setting<?>, SourcedValue> overrides = new LinkedHashMap<>();
        SettingVariables.read(environment, problems)
                .forEach((setting, text) -> overrides.put(
                        setting,
                        new SourcedValue(text, Source.ENVIRONMENT, setting.variable() + " in the environment")));
        flags.forEach((setting, text) -> overrides.put(setting, new SourcedValue(text, Source.FLAG, setting.flag())));
        flags.keySet().stream().filter(Setting::secret).sorted(BY_NAME).forEach(this::noticeSeen);

        Map<Setting<?>, SourcedValue> values = new LinkedHashMap<>();
        for (Setting<?> setting : Settings.ALL) {
            if (setting.defaultValue() != null) {
                values.put(setting, new SourcedValue(setting.defaultValue(), Source.DEFAULT, setting.name()));
            }
        }
        String text = file == null ? "" : read(file);
        boolean zooKeeper = file != null && isZooKeeper(file, text);
        if (file != null && zooKeeper) {
            // ZooKeeper serves every client unless the file says otherwise.
            values.put(
                    Settings.CLIENT_SIGN_IN_REQUIRED,
                    new SourcedValue("false", Source.FILE, file.getFileName() + " (ZooKeeper's default)"));
            values.putAll(zooKeeper(file, text, overrides));
        } else {
            SourcedValue maxBuffer = ZooKeeperFlags.ofJavaOptions(environment).maxBuffer(notices);
            if (maxBuffer != null) {
                values.put(Settings.CLIENT_FRAME_BYTES_MAX, maxBuffer);
            }
            if (file != null) {
                values.putAll(YamlFile.parse(file.getFileName().toString(), text, problems));
            }
        }
        values.putAll(overrides);
        values.forEach(this::check);
        problems.throwIfAny();
        values.forEach(this::noticeUnexpanded);
        noticeSameAddress(values.get(Settings.PEERS_SERVERS));
        return new ResolvedSettings(values, notices, zooKeeper);
    }

    private void noticeSeen(Setting<?> setting) {
        Setting<?> inFile = Settings.byName(setting.name() + "File");
        notices.add(setting.flag() + " is visible to all users of this machine in the process list; use "
                + (inFile == null ? "" : inFile.flag() + " FILE or ") + setting.variable() + " instead");
    }

    /** Comments may have any encoding, as in ZooKeeper, so malformed bytes are rejected only in other lines. */
    static String read(Path file) throws ConfigException {
        try {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new ConfigException(
                        file + " exceeds the configuration file limit of " + FILE_BYTES_MAX + " bytes");
            }
            String text = TextFile.decodeReplacing(Files.readAllBytes(file));
            TextFile.requireText(COMMENT.matcher(text).replaceAll(""));
            if (text.isBlank()) {
                throw new ConfigException(file + " is empty");
            }
            return text;
        } catch (NoSuchFileException e) {
            throw new ConfigException("file not found: " + file.toAbsolutePath());
        } catch (IOException e) {
            throw new ConfigException("cannot read " + file.toAbsolutePath() + ": " + IoErrorMessages.describe(e));
        }
    }

    /** Recognizes a ZooKeeper file by one of its usual keys, or by {@code key=value} on its first non-comment line. */
    private static boolean isZooKeeper(Path file, String text) {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        if (name.endsWith(".yaml") || name.endsWith(".yml")) {
            return false;
        }
        List<String> lines = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        return lines.stream().anyMatch(line -> line.matches(ZOOKEEPER_LINE))
                || (!lines.isEmpty() && lines.getFirst().matches("[A-Za-z0-9._]+\\s*=.*"));
    }

    private Map<Setting<?>, SourcedValue> zooKeeper(Path file, String text, Map<Setting<?>, SourcedValue> overrides) {
        String name = file.getFileName().toString();
        Path folder = file.toAbsolutePath().resolveSibling("");
        ZooCfg cfg =
                ZooCfg.parse(name, text, ZooKeeperFlags.discover(folder, environment), overrides.keySet(), problems);
        SourcedValue dataDir = overrides.getOrDefault(Settings.DATA_DIR, cfg.found.get(Settings.DATA_DIR));
        if (dataDir == null) {
            problems.add(name + ": dataDir is missing");
        } else if (!overrides.containsKey(Settings.ID)) {
            SourcedValue id = myId(cfg, dataDir, name);
            if (id != null) {
                cfg.found.put(Settings.ID, id);
            }
        }
        SourcedValue id = overrides.getOrDefault(Settings.ID, cfg.found.get(Settings.ID));
        if (id != null && id.text().strip().matches("\\d{1,3}")) {
            cfg.addPortsOf(Integer.parseInt(id.text().strip()));
        }
        cfg.disablePlaintextIfTlsOnly();
        notices.addAll(cfg.notices);
        if (!cfg.ignoredKeys.isEmpty()) {
            notices.add(name + ": ignoring unsupported keys: " + String.join(", ", cfg.ignoredKeys));
        }
        return cfg.found;
    }

    /** As in ZooKeeper, a clustered server reads its ID from the {@code myid} file in the data directory. */
    private @Nullable SourcedValue myId(ZooCfg cfg, SourcedValue dataDir, String name) {
        Path file = Path.of(dataDir.text().strip()).resolve("myid");
        if (Files.exists(file)) {
            try {
                String firstLine = read(file).strip().lines().findFirst().orElseThrow();
                return new SourcedValue(firstLine, Source.FILE, file.toString());
            } catch (ConfigException e) {
                problems.add(String.valueOf(e.getMessage()));
                return null;
            }
        }
        if (cfg.servers.size() > 1) {
            problems.add("file not found: " + file.toAbsolutePath() + "; it must contain this server's ID, one of "
                    + cfg.servers.keySet());
        }
        return cfg.servers.size() == 1
                ? new SourcedValue(
                        cfg.servers.keySet().iterator().next().toString(), Source.FILE, "server.N in " + name)
                : null;
    }

    private void check(Setting<?> setting, SourcedValue given) {
        if (setting.kind().isNone(given.text())) {
            return;
        }
        try {
            setting.kind().parse(given.text());
        } catch (InvalidPartException e) {
            problems.addInvalidValue(setting, given, "; " + e.getMessage());
        } catch (IllegalArgumentException e) {
            problems.addInvalidValue(setting, given, "");
        }
    }

    /**
     * Warns about characters that a shell would have expanded or removed, and that here produce an unexpected
     * directory.
     */
    private void noticeUnexpanded(Setting<?> setting, SourcedValue given) {
        if (given.text().strip().matches("~.*|[\"'].*|.*\\$\\{?[A-Za-z_].*")
                && setting.kind().parse(given.text()) instanceof Path path) {
            notices.add(given.location() + ": " + given.text() + " is used literally, as " + path
                    + "; write the full path without quotes or variables");
        }
    }

    /** Only warns about two servers with the same address, because the other listed servers may still work. */
    private void noticeSameAddress(@Nullable SourcedValue list) {
        if (list == null) {
            return;
        }
        Map<PeerAddress, Integer> taken = new HashMap<>();
        Settings.PEERS_SERVERS.kind().parse(list.text()).forEach((id, server) -> {
            Integer other = taken.putIfAbsent(server.peers(), id);
            if (other != null) {
                notices.add(list.location() + ": servers " + other + " and " + id + " have the same address, "
                        + server.peers());
            }
        });
    }
}
