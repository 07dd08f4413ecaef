package io.latchkey.client.internal.config;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An immutable, unordered map that shares the buckets without changes with its predecessor, so that deriving and
 * comparing versions skip most entries.
 */
public final class SharedMap<K, V> extends AbstractMap<K, V> {
    private static final int BUCKET_BITS = 8;

    private final List<Map<K, V>> buckets;
    private final int size;

    private SharedMap(List<Map<K, V>> buckets, int size) {
        this.buckets = buckets;
        this.size = size;
    }

    public static <K, V> SharedMap<K, V> empty() {
        return new SharedMap<>(Collections.nCopies(1 << BUCKET_BITS, Map.of()), 0);
    }

    /** Uses the high bits of a multiplicative hash, because each bucket indexes its keys by the low bits. */
    private static int bucketOf(Object key) {
        return (key.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - BUCKET_BITS);
    }

    /** Returns the map after these changes, in which null removes a key. */
    @SuppressWarnings("ReferenceEquality") // Identifies the buckets that are still shared.
    public SharedMap<K, V> with(Map<K, ? extends @Nullable V> changes) {
        if (changes.isEmpty()) {
            return this;
        }
        List<Map<K, V>> next = new ArrayList<>(buckets);
        int count = size;
        for (Entry<K, ? extends @Nullable V> change : changes.entrySet()) {
            int index = bucketOf(change.getKey());
            if (next.get(index) == buckets.get(index)) {
                next.set(index, new HashMap<>(buckets.get(index)));
            }
            Map<K, V> bucket = next.get(index);
            count -= bucket.size();
            bucket.compute(change.getKey(), (_, _) -> change.getValue());
            count += bucket.size();
        }
        return new SharedMap<>(next, count);
    }

    /** Returns the keys that have another value in the other map, or exist in only one. */
    @SuppressWarnings("ReferenceEquality")
    public Set<K> differences(SharedMap<K, V> other) {
        Set<K> keys = new HashSet<>();
        for (int i = 0; i < buckets.size(); i++) {
            Map<K, V> ours = buckets.get(i);
            Map<K, V> theirs = other.buckets.get(i);
            if (ours != theirs) {
                addDifferences(ours, theirs, keys);
                addDifferences(theirs, ours, keys);
            }
        }
        return keys;
    }

    private void addDifferences(Map<K, V> bucket, Map<K, V> other, Set<K> keys) {
        bucket.forEach((key, value) -> {
            if (!Objects.equals(value, other.get(key))) {
                keys.add(key);
            }
        });
    }

    @Override
    public @Nullable V get(Object key) {
        return buckets.get(bucketOf(key)).get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<K, V>> iterator() {
                return buckets.stream()
                        .flatMap(bucket -> Collections.unmodifiableMap(bucket).entrySet().stream())
                        .iterator();
            }

            @Override
            public int size() {
                return size;
            }
        };
    }
}
