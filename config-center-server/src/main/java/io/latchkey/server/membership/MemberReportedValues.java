package io.latchkey.server.membership;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The last number that each other server has reported about itself. It outlives the link to that server. Thread-safe. */
public final class MemberReportedValues {
    private final Map<Integer, Long> values = new ConcurrentHashMap<>();
    private volatile Runnable onChange = () -> {};

    long get(int server, long fallback) {
        return values.getOrDefault(server, fallback);
    }

    public void put(int server, long value) {
        if (!Objects.equals(values.put(server, value), value)) {
            onChange.run();
        }
    }

    /** Records a value from a secondary source, such as a file or another server. */
    void putIfAbsent(int server, long value) {
        if (values.putIfAbsent(server, value) == null) {
            onChange.run();
        }
    }

    /** A live, read-only view. */
    public Map<Integer, Long> all() {
        return Collections.unmodifiableMap(values);
    }

    void onChange(Runnable listener) {
        onChange = listener;
    }
}
