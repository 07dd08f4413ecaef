package io.latchkey.spring.internal.connection;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.RedactedException;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Keeps decrypted values out of the exceptions that the starter logs for application code.
 *
 * @param decrypts whether the application has an encryption key
 */
public record LogRedaction(boolean decrypts) {
    /** Imports use the properties, even if the application defines its own {@link ClientOptions}. */
    public static LogRedaction of(ApplicationContext context) {
        Environment environment = context.getEnvironment();
        return new LogRedaction(environment.containsProperty("latchkey.cipher.key")
                || environment.containsProperty("latchkey.cipher.key-file")
                || context.getBeanProvider(ClientOptions.class).stream().anyMatch(options -> options.cipher() != null));
    }

    /** Returns the exception to log. */
    public Throwable apply(Throwable failure) {
        return decrypts ? RedactedException.of(failure) : failure;
    }
}
