package io.latchkey.cli.support;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One request to the HTTP API, for any server.
 *
 * @param delay how long the server may delay its response
 */
record ApiCall(
        String method, String path, Map<String, String> headers, byte @Nullable [] body, Kind kind, Duration delay) {
    enum Kind {
        READ,
        /** Fails over like a read, but has the credentials of the write that it checks. */
        WRITE_CHECK,
        WRITE,
        ADMINISTRATIVE_WRITE;

        static Kind of(String method, Kind write) {
            return method.equals("GET") ? READ : write;
        }
    }

    ApiCall withHeader(String name, String value) {
        Map<String, String> all = new TreeMap<>(headers);
        all.put(name, value);
        return new ApiCall(method, path, all, body, kind, delay);
    }
}
