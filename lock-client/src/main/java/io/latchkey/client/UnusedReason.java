package io.latchkey.client;

import java.util.Objects;

/**
 * The reason why an application does not use a published value. Create it with {@link WhyUnused#because}.
 *
 * @param kind determines the delivery status, whatever the text is
 * @param text shown to publishers, so it must not contain the value
 */
public record UnusedReason(WhyUnused kind, String text) {
    public UnusedReason {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(text, "text");
    }
}
