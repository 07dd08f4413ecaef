package io.latchkey.server.settings;

import io.latchkey.server.common.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The JVM flags that configure a ZooKeeper server in addition to {@code zoo.cfg}: {@code -Dzookeeper.KEY=VALUE} and the
 * JAAS file location. They are usually in a script next to {@code zoo.cfg}, or in an environment variable in
 * containers. Scripts are not evaluated, so only literal flags are recognized.
 */
final class ZooKeeperFlags {
    static final String JAAS = "java.security.auth.login.config";
    static final String MAX_BUFFER = "jute.maxbuffer";
    static final String PREFIX = "zookeeper.";

    private static final String JAVA_OPTIONS = "LATCHKEY_JAVA_OPTS";
    private static final List<String> SCRIPTS = List.of("java.env", "zookeeper-env.sh", "environment");
    private static final List<String> VARIABLES = List.of("SERVER_JVMFLAGS", "JVMFLAGS", JAVA_OPTIONS);
    private static final long BYTES_MAX = 1 << 16;
    private static final Pattern FLAG = Pattern.compile(
            "-D(zookeeper\\.[A-Za-z0-9._]+|java\\.security\\.auth\\.login\\.config|jute\\.maxbuffer)=([^\\s\"']*)");

    private final SortedMap<String, Flag> flags = new TreeMap<>();

    /** @param location the location, following the word "in" */
    record Flag(String value, String location) {}

    private ZooKeeperFlags() {}

    /** @param folder the directory of {@code zoo.cfg} */
    static ZooKeeperFlags discover(Path folder, Map<String, String> environment) {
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

    /** Returns the flags in the JVM options of a server that has no {@code zoo.cfg}. */
    static ZooKeeperFlags ofJavaOptions(Map<String, String> environment) {
        ZooKeeperFlags found = new ZooKeeperFlags();
        found.read(environment.getOrDefault(JAVA_OPTIONS, ""), "the environment variable " + JAVA_OPTIONS);
        return found;
    }

    /**
     * Returns {@code jute.maxbuffer} as a value of {@code client.frameBytesMax}, or null if it is not set. As in
     * ZooKeeper, it may be hexadecimal, and a malformed value is ignored. A value out of range is clamped.
     */
    @Nullable
    SourcedValue maxBuffer(List<String> notices) {
        Flag flag = flags.get(MAX_BUFFER);
        return flag == null ? null : maxBuffer(flag.value(), MAX_BUFFER + " in " + flag.location(), notices);
    }

    static @Nullable SourcedValue maxBuffer(String text, String location, List<String> notices) {
        String bytes;
        try {
            bytes = Long.decode(text).toString();
        } catch (NumberFormatException e) {
            notices.add(location + ": ignoring \"" + text + "\", which is not a whole number");
            return null;
        }
        String nearest = Objects.requireNonNull(
                        Settings.CLIENT_FRAME_BYTES_MAX.kind().range())
                .nearest(bytes);
        if (nearest != null) {
            notices.add(location + ": " + bytes + " is outside the range of " + Settings.CLIENT_FRAME_BYTES_MAX
                    + "; using " + nearest);
        }
        return new SourcedValue(nearest == null ? bytes : nearest, SourcedValue.Source.FILE, location);
    }

    /** Returns an empty string if the script is missing or unreadable, because the server was not asked to read it. */
    private static String text(Path script) {
        try {
            return Files.isRegularFile(script) && Files.size(script) <= BYTES_MAX
                    ? TextFile.decodeReplacing(Files.readAllBytes(script))
                    : "";
        } catch (IOException e) {
            return "";
        }
    }

    private void read(String text, String location) {
        text.lines().filter(line -> !line.strip().startsWith("#")).forEach(line -> {
            Matcher flag = FLAG.matcher(line);
            while (flag.find()) {
                flags.put(flag.group(1), new Flag(flag.group(2), location));
            }
        });
    }

    @Nullable
    Flag find(String name) {
        return flags.get(name);
    }

    /** Returns the flags that configure the ZooKeeper server, without their prefix. */
    SortedMap<String, Flag> serverFlags() {
        SortedMap<String, Flag> own = new TreeMap<>();
        flags.forEach((name, flag) -> {
            if (name.startsWith(PREFIX)) {
                own.put(name.substring(PREFIX.length()), flag);
            }
        });
        return own;
    }
}
