package io.latchkey.server.http.support;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.common.MemoryBudget;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Encodes large content once for the many clients that request it after a change. An encoding lasts only while a
 * response holds it, or until the next garbage collection. Thread-safe.
 */
public final class SharedEncodings<T> {
    private final Cache<Object, T> encodings;
    private final ToIntFunction<T> length;

    /** @param length returns the bytes of an encoding, which also bound what its key retains */
    public SharedEncodings(ToIntFunction<T> length) {
        this.length = length;
        this.encodings = Caffeine.newBuilder()
                .weakValues()
                .maximumWeight(MemoryBudget.ofProcess().heapBytes() / 32)
                .weigher((Object content, T encoded) -> length.applyAsInt(encoded))
                .executor(Runnable::run)
                .build();
    }

    /**
     * Concurrent callers do not wait for each other, because one may be an event loop.
     *
     * @param content equal for equal encodings, or null if no other client can share this one
     */
    public T get(@Nullable Object content, Supplier<T> encode) {
        T known = content == null ? null : encodings.getIfPresent(content);
        if (known != null) {
            return known;
        }
        T encoded = encode.get();
        if (content != null && length.applyAsInt(encoded) > BufferCharge.SMALL_BYTES) {
            encodings.put(content, encoded);
        }
        return encoded;
    }
}
