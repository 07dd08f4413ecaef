package io.latchkey.server.zkadmin;

import java.util.LinkedHashMap;
import java.util.Map;

/** The output of {@code envi}. Kazoo and the tools built on it read the server version from the first entry. */
final class ProcessEnvironment {
    private static final int MIB = 1 << 20;

    private ProcessEnvironment() {}

    static Map<String, Object> values(String version) {
        Runtime runtime = Runtime.getRuntime();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("zookeeper.version", version);
        values.put("java.version", Runtime.version().toString());
        values.put("os.memory.free", runtime.freeMemory() / MIB + "MB");
        values.put("os.memory.max", runtime.maxMemory() / MIB + "MB");
        values.put("os.memory.total", runtime.totalMemory() / MIB + "MB");
        return values;
    }

    static String text(String version) {
        StringBuilder out = new StringBuilder("Environment:\n");
        values(version)
                .forEach((name, value) ->
                        out.append(name).append('=').append(value).append('\n'));
        return out.toString();
    }
}
