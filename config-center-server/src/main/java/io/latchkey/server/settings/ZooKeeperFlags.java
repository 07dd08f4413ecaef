package io.latchkey.server.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Flags of the Java machine by which ZooKeeper's servers are configured beside their {@code zoo.cfg}:
 * {@code -Dzookeeper.KEY=VALUE}, and where the JAAS file is. People have them in a script that stands beside the
 * {@code zoo.cfg}, and containers in a variable. A shell reads these scripts; here only what stands there in full
 * counts.
 */
final class ZooKeeperFlags {
    static final String JAAS = "java.security.auth.login.config";
    static final String PREFIX = "zookeeper.";

    private static final List<String> SCRIPTS = List.of("java.env", "zookeeper-env.sh", "environment");
    private static final List<String> VARIABLES = List.of("SERVER_JVMFLAGS", "JVMFLAGS", "LATCHKEY_JAVA_OPTS");
    private static final long BYTES_MAX = 1 << 16;
    private static final Pattern FLAG =
            Pattern.compile("-D(zookeeper\\.[A-Za-z0-9._]+|java\\.security\\.auth\\.login\\.config)=([^\\s\"']*)");

    private final SortedMap<String, Flag> flags = new TreeMap<>();

    /** @param place where it stands, behind "in" */
    record Flag(String value, String place) {}

    private ZooKeeperFlags() {}

    /** @param folder where the {@code zoo.cfg} is */
    static ZooKeeperFlags around(Path folder, Map<String, String> environment) {
        ZooKeeperFlags found = new ZooKeeperFlags();
        for (String name : SCRIPTS) {
            Path script = folder.resolve(name);
            found.read(text(script), script.toString());
        }
        for (String name : VARIABLES) {
            found.read(environment.getOrDefault(name, ""), "the environment variable " + name);
        }
        return found;
    }

    /** Empty if there is none, or if it can't be read: it is not what the server was told to read. */
    private static String text(Path script) {
        try {
            return Files.isRegularFile(script) && Files.size(script) <= BYTES_MAX
                    ? SettingsFileDecoder.read(script)
                    : "";
        } catch (IOException | ConfigException e) {
            return "";
        }
    }

    private void read(String text, String place) {
        text.lines().filter(line -> !line.strip().startsWith("#")).forEach(line -> {
            Matcher flag = FLAG.matcher(line);
            while (flag.find()) {
                flags.put(flag.group(1), new Flag(flag.group(2), place));
            }
        });
    }

    @Nullable
    Flag find(String name) {
        return flags.get(name);
    }

    /** Those that change ZooKeeper's server, without their prefix. */
    SortedMap<String, Flag> ofZooKeeper() {
        SortedMap<String, Flag> own = new TreeMap<>();
        flags.forEach((name, flag) -> {
            if (name.startsWith(PREFIX)) {
                own.put(name.substring(PREFIX.length()), flag);
            }
        });
        return own;
    }
}
