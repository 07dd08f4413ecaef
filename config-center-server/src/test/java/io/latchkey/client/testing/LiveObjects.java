package io.latchkey.client.testing;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;

/** The JVM's class histogram: the objects that are live after a full garbage collection. */
public final class LiveObjects {
    private static final int TOP_CLASSES = 8;
    /** Rank, instances, bytes and class name, optionally followed by the module. */
    private static final int COLUMNS_MIN = 4;

    private final Map<String, Long> objects = new HashMap<>();
    private final Map<String, Long> bytes = new HashMap<>();

    private LiveObjects() {}

    /** Writes the current histogram to a file, because a histogram in memory would be counted by the next one. */
    public static void count(Path file) throws JMException, IOException {
        String text = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        Files.writeString(file, text);
    }

    /** Reads a histogram that {@link #count} has written. */
    public static LiveObjects read(Path file) throws IOException {
        LiveObjects counted = new LiveObjects();
        Files.readString(file).lines().map(line -> line.strip().split("\\s+")).forEach(counted::add);
        return counted;
    }

    private void add(String... columns) {
        if (columns.length >= COLUMNS_MIN && columns[0].endsWith(":")) {
            objects.merge(columns[3], Long.parseLong(columns[1]), Long::sum);
            bytes.merge(columns[3], Long.parseLong(columns[2]), Long::sum);
        }
    }

    /** Returns the total size of all objects. */
    public long bytes() {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the number of instances of a class. */
    public long of(String className) {
        return objects.getOrDefault(className, 0L);
    }

    /** Returns the classes under {@code prefix} whose instance count has grown by more than {@code tolerated}. */
    public Map<String, Long> moreThan(LiveObjects baseline, String prefix, long tolerated) {
        Map<String, Long> more = new HashMap<>();
        for (String name : objects.keySet()) {
            long difference = of(name) - baseline.of(name);
            if (name.startsWith(prefix) && difference > tolerated) {
                more.put(name, difference);
            }
        }
        return more;
    }

    /** Describes the classes that have grown most. */
    public String largestGrowth(LiveObjects baseline) {
        List<String> names = new ArrayList<>(objects.keySet());
        names.sort((a, b) -> Long.compare(growth(baseline, b), growth(baseline, a)));
        StringBuilder text = new StringBuilder();
        for (String name : names.subList(0, Math.min(TOP_CLASSES, names.size()))) {
            text.append(name).append(" +").append(growth(baseline, name)).append("; ");
        }
        return text.toString();
    }

    private long growth(LiveObjects baseline, String name) {
        return bytes.getOrDefault(name, 0L) - baseline.bytes.getOrDefault(name, 0L);
    }
}
