package io.latchkey.spring;

import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Application event for a change of imported properties. It is published on the {@code latchkey-config} thread, after
 * the environment and the beans have the new values. Immutable and thread-safe.
 *
 * <p>If a listener throws, the change is rolled back and reported as refused, and a second event announces the rollback.
 */
public final class ConfigurationChanged {
    private final Set<String> names;
    private final Consumer<String> confirmations;

    /** Creates an event whose confirmations have no effect, for example in a test of a listener. */
    public ConfigurationChanged(Set<String> names) {
        this(names, name -> {});
    }

    /** @param confirmations receives the argument of each call of {@link #confirm}, on the caller's thread */
    public ConfigurationChanged(Set<String> names, Consumer<String> confirmations) {
        this.names = Set.copyOf(names);
        this.confirmations = confirmations;
    }

    /**
     * Returns the changed properties as their sources spell them, including properties whose placeholders refer to a
     * changed property.
     */
    public Set<String> names() {
        return names;
    }

    /**
     * Confirms that the application has applied a property's value from this event everywhere, so that its key is
     * reported as {@code applied} instead of {@code unconfirmed} or {@code restart}.
     *
     * <pre>{@code
     * @EventListener
     * void on(ConfigurationChanged change) {
     *     executor.setMaximumPoolSize(pool.getMaxSize());
     *     change.confirm("pool.max-size");
     * }
     * }</pre>
     *
     * <p>Once a property has been confirmed, each later value is {@code unconfirmed} until it is confirmed as well. This
     * method does not block and may be called from any thread, including after the listener has returned.
     *
     * @param name a property in any spelling, or a prefix to confirm all properties under it
     */
    public void confirm(String name) {
        confirmations.accept(Objects.requireNonNull(name, "name"));
    }

    @Override
    public String toString() {
        return "ConfigurationChanged[names=" + names + "]";
    }
}
