package io.latchkey.client.internal.config;

import io.latchkey.client.UnusedReason;
import io.latchkey.client.WhyUnused;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the values that the application rejects. Rejections are recorded per source, so that one part accepting a
 * value does not hide another part's rejection. Thread-safe.
 */
final class RejectedValues {
    /** Orders reasons that require action first. */
    private static final Comparator<UnusedReason> BY_SEVERITY = Comparator.comparing(UnusedReason::kind);

    private final Map<String, Map<Object, Rejection>> byKey = new ConcurrentHashMap<>();
    private final Function<String, @Nullable StoredValue> currentValue;
    private final Runnable onChange;

    /** @param rejectedValue the rejected value, or null if the key's absence is rejected */
    private record Rejection(@Nullable StoredValue rejectedValue, UnusedReason reason) {}

    /**
     * @param currentValue returns a key's current value, or null; rejections of other values are ignored
     * @param onChange called on the thread that makes the change
     */
    RejectedValues(Function<String, @Nullable StoredValue> currentValue, Runnable onChange) {
        this.currentValue = currentValue;
        this.onChange = onChange;
    }

    /**
     * Records a rejection.
     *
     * @param consumer the source, compared by equality
     * @param rejectedValue the rejected value, or null if the key's absence is rejected
     * @param reason must not contain the value, which may be a secret
     */
    void reject(Object consumer, String key, @Nullable StoredValue rejectedValue, String reason) {
        reject(consumer, key, rejectedValue, WhyUnused.REFUSED.because(reason));
    }

    void reject(Object consumer, String key, @Nullable StoredValue rejectedValue, UnusedReason reason) {
        Rejection now = new Rejection(rejectedValue, reason);
        boolean[] isNew = new boolean[1];
        byKey.compute(key, (same, known) -> {
            Map<Object, Rejection> all = known == null ? new LinkedHashMap<>() : new LinkedHashMap<>(known);
            isNew[0] = !now.equals(all.put(consumer, now));
            return all;
        });
        if (isNew[0]) {
            onChange.run();
        }
    }

    /** Clears the source's rejection of a key, because it uses the current value or the key was deleted. */
    void accept(Object consumer, String key) {
        if (!byKey.isEmpty() && remove(consumer, key, any -> true)) {
            onChange.run();
        }
    }

    /** Clears the source's rejection of a key that has changed, unless it already refers to the new value. */
    void forgetReplaced(Object consumer, String key) {
        StoredValue now = currentValue.apply(key);
        remove(consumer, key, rejection -> rejection.rejectedValue() != now);
    }

    /** Clears all rejections of the source. */
    void acceptAll(Object consumer) {
        boolean isNew = false;
        for (String key : byKey.keySet()) {
            isNew |= remove(consumer, key, any -> true);
        }
        if (isNew) {
            onChange.run();
        }
    }

    private boolean remove(Object consumer, String key, Predicate<Rejection> condition) {
        boolean[] isNew = new boolean[1];
        byKey.computeIfPresent(key, (same, known) -> {
            Map<Object, Rejection> all = new LinkedHashMap<>(known);
            Rejection rejection = all.get(consumer);
            isNew[0] = rejection != null && condition.test(rejection) && all.remove(consumer, rejection);
            return all.isEmpty() ? null : all;
        });
        return isNew[0];
    }

    /** Returns the texts of the reasons by key. */
    Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        reasons().forEach((key, reason) -> texts.put(key, reason.text()));
        return texts;
    }

    /** Returns the most severe reason of each key. */
    Map<String, UnusedReason> reasons() {
        Map<String, UnusedReason> reasons = new TreeMap<>();
        byKey.forEach((key, all) -> {
            StoredValue now = currentValue.apply(key);
            all.values().stream()
                    .filter(entry -> isOf(now, entry.rejectedValue()))
                    .map(Rejection::reason)
                    .min(BY_SEVERITY)
                    .ifPresent(reason -> reasons.put(key, reason));
        });
        return reasons;
    }

    private static boolean isOf(@Nullable StoredValue now, @Nullable StoredValue rejectedValue) {
        return now == null ? rejectedValue == null : rejectedValue != null && now.hasSameContent(rejectedValue);
    }
}
