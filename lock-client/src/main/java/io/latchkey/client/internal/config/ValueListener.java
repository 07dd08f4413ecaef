package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigListener;
import io.latchkey.client.ConfigValue;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Notifies a listener when a key change results in a different value. Not thread-safe. */
final class ValueListener<T extends @Nullable Object> implements ConfigListener {
    private final RejectedValues rejections;
    private final ConfigValue<T> value;
    private final Predicate<String> dependsOn;
    private final BiConsumer<T, T> listener;
    /** The last value passed to the listener. */
    private T before;

    private @Nullable RuntimeException failure;

    /** @param dependsOn tests whether the value may depend on a key */
    ValueListener(
            RejectedValues rejections, ConfigValue<T> value, Predicate<String> dependsOn, BiConsumer<T, T> listener) {
        this.rejections = rejections;
        this.value = value;
        this.dependsOn = dependsOn;
        this.listener = listener;
        this.before = value.get();
    }

    @Override
    public void onChange(ConfigChange change) {
        if (!dependsOn.test(change.key())) {
            return;
        }
        T now = value.get();
        T was = before;
        if (!Objects.equals(now, was)) {
            before = now;
            notifyListener(was, now);
        } else if (failure != null) {
            throw failure; // The value that the listener failed on also depends on this key.
        }
    }

    private void notifyListener(T was, T now) {
        try {
            listener.accept(was, now);
            failure = null;
            rejections.acceptAll(this);
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }
}
