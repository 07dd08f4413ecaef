package io.latchkey.cli.config.value;

import io.latchkey.server.api.config.WantedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A new value for a key, or its deletion.
 *
 * @param key the key within its namespace
 * @param value null to delete the key
 * @param ifVersion the version that the key must have, 0 if it must not exist, or null for any
 */
public record KeyChange(
        String key, byte @Nullable [] value, @Nullable Long ifVersion) {
    /** Leaves a margin to the server's limit on a request body. */
    private static final int REQUEST_BYTES_MAX = 3_000_000;
    /** More than the JSON around a key, so that the keys of a request fit in one page of the response. */
    private static final int BYTES_OF_KEY = 300;

    /** Returns as many of the first elements as fit into one request, and at least one if there is any. */
    public static <T> List<T> leading(Iterable<T> all, ToLongFunction<T> requestBytes) {
        List<T> first = new ArrayList<>();
        long bytes = 0;
        for (T each : all) {
            bytes += requestBytes.applyAsLong(each);
            if (bytes > REQUEST_BYTES_MAX && !first.isEmpty()) {
                break;
            }
            first.add(each);
        }
        return first;
    }

    /** Returns an upper bound for a key's share of a request. */
    public static long requestBytes(String key) {
        return BYTES_OF_KEY + 3L * key.length();
    }

    public long requestBytes() {
        return requestBytes(key) + (value == null ? 0 : 2L * value.length);
    }

    public WantedChange message() {
        return WantedChange.of(key, value, ifVersion);
    }
}
