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
    private final RejectedValues refusals;
    private final ConfigValue<T> value;
    private final Predicate<String> concerns;
    private final BiConsumer<T, T> listener;
    /** The last value passed to the listener. */
    private T before;

    private @Nullable RuntimeException failure;

    /** @param concerns tests whether the value may depend on a key */
    ValueListener(
            RejectedValues refusals, ConfigValue<T> value, Predicate<String> concerns, BiConsumer<T, T> listener) {
        this.refusals = refusals;
        this.value = value;
        this.concerns = concerns;
        this.listener = listener;
        this.before = value.get();
    }

    @Override
    public void onChange(ConfigChange change) {
        if (!concerns.test(change.key())) {
            return;
        }
        T now = value.get();
        T was = before;
        if (!Objects.equals(now, was)) {
            before = now;
            tell(was, now);
        } else if (failure != null) {
            throw failure; // The value that the listener failed on also depends on this key.
        }
    }

    private void tell(T was, T now) {
        try {
            listener.accept(was, now);
            failure = null;
            refusals.acceptAll(this);
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }
}
