package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.document.FailureMessages;
import io.latchkey.spring.internal.environment.PropertyChanges;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Why a target cannot use the desired values.
 *
 * @param inputs selects the changed properties that can have caused the failure
 * @param related selects the properties whose change causes a failed write to be tried again
 * @param reason never contains a value, which may be a secret
 * @param thrown the exception of application code, for the local log only; null if there is none or it is already logged
 */
public record Rejection(
        Inputs inputs,
        Inputs related,
        String reason,
        @Nullable Throwable thrown) {
    /** Selects the changed properties that something depends on. */
    @FunctionalInterface
    public interface Inputs extends Function<PropertyChanges, Set<ConfigurationPropertyName>> {}

    /** Selects every changed property. */
    public static final Inputs ALL = changes -> changes.under(ConfigurationPropertyName.EMPTY);

    public Rejection(Inputs inputs, String reason) {
        this(inputs, inputs, reason);
    }

    public Rejection(Inputs inputs, Inputs related, String reason) {
        this(inputs, related, reason, null);
    }

    /** Adds the exception of application code, if that is why Spring failed to bind, convert or create something. */
    Rejection causedBy(Throwable failure) {
        return new Rejection(inputs, related, reason, FailureMessages.applicationFailure(failure));
    }
}
