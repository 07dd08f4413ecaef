package io.latchkey.client.internal.config;

import io.latchkey.client.WhyUnused;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Values that the application does not use, so that it goes on with others. Each part of it speaks for itself: that one
 * can use a value does not hide that another can't. Any thread.
 */
final class RejectedValues {
    /** What a person has to act on comes first. */
    private static final Comparator<String> GRAVEST = Comparator.comparing(WhyUnused::of);

    private final Map<String, Map<Object, Entry>> byKey = new ConcurrentHashMap<>();
    private final Function<String, @Nullable StoredValue> present;
    private final Runnable onChange;

    /** @param judged null if it is that there is no value */
    private record Entry(@Nullable StoredValue judged, String reason) {}

    /**
     * Nothing is refused yet.
     *
     * @param present the value that a key has now; null for none. What was said of another one does not count.
     * @param onChange called by the thread that makes the change
     */
    RejectedValues(Function<String, @Nullable StoredValue> present, Runnable onChange) {
        this.present = present;
        this.onChange = onChange;
    }

    /**
     * A part of the application does not use a value.
     *
     * @param who    equal for the same part
     * @param judged null if it is that there is no value
     * @param reason without the value, which may be a secret; see {@link WhyUnused}
     */
    void refuse(Object who, String key, @Nullable StoredValue judged, String reason) {
        Entry now = new Entry(judged, reason);
        boolean[] news = new boolean[1];
        byKey.compute(key, (same, known) -> {
            Map<Object, Entry> all = known == null ? new LinkedHashMap<>() : new LinkedHashMap<>(known);
            news[0] = !now.equals(all.put(who, now));
            return all;
        });
        if (news[0]) {
            onChange.run();
        }
    }

    /** That part of the application uses the present value of this key, or the key is gone. */
    void accept(Object who, String key) {
        if (!byKey.isEmpty() && remove(who, key)) {
            onChange.run();
        }
    }

    /** That part of the application uses all present values, or is gone itself. */
    void acceptAll(Object who) {
        acceptAllBut(who, Set.of());
    }

    /** That part of the application uses the present values of all keys but these. */
    void acceptAllBut(Object who, Set<String> refused) {
        boolean news = false;
        for (String key : byKey.keySet()) {
            news |= !refused.contains(key) && remove(who, key);
        }
        if (news) {
            onChange.run();
        }
    }

    private boolean remove(Object who, String key) {
        boolean[] news = new boolean[1];
        byKey.computeIfPresent(key, (same, known) -> {
            Map<Object, Entry> all = new LinkedHashMap<>(known);
            news[0] = all.remove(who) != null;
            return all.isEmpty() ? null : all;
        });
        return news[0];
    }

    /** The reasons by key. */
    Map<String, String> reasons() {
        Map<String, String> reasons = new TreeMap<>();
        byKey.forEach((key, all) -> {
            StoredValue now = present.apply(key);
            all.values().stream()
                    .filter(entry -> isOf(now, entry.judged()))
                    .map(Entry::reason)
                    .min(GRAVEST)
                    .ifPresent(reason -> reasons.put(key, reason));
        });
        return reasons;
    }

    private static boolean isOf(@Nullable StoredValue now, @Nullable StoredValue judged) {
        return now == null ? judged == null : judged != null && now.holdsTheSameAs(judged);
    }
}
