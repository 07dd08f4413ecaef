package io.latchkey.client.internal.binding;

import java.io.Serial;
import java.lang.reflect.Method;
import java.util.regex.Pattern;

/** Thrown when a type's {@code of}, {@code valueOf} or {@code parse} method rejects a text. The cause may quote it. */
public final class FactoryMethodException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final String summary;
    private final String detail;

    FactoryMethodException(Method factory, String text, Throwable cause) {
        super(null, cause, false, false);
        this.summary = factory.getName() + " threw " + cause.getClass().getSimpleName();
        String message = cause.getMessage();
        // The JDK's messages quote fragments of the text, which cannot be redacted.
        this.detail = message == null || factory.getDeclaringClass().getClassLoader() == null
                ? ""
                : ": " + (text.isEmpty() ? message : message.replaceAll("(?iu)" + Pattern.quote(text), "…"));
    }

    /**
     * Returns a suffix for messages, in which the text is redacted.
     *
     * @param secret whether the text was encrypted, in which case the method's message is omitted
     */
    public String reason(boolean secret) {
        return " (" + summary + (secret ? "" : detail) + ")";
    }
}
