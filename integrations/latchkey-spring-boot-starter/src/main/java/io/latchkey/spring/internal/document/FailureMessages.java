package io.latchkey.spring.internal.document;

import io.latchkey.spring.internal.origin.CodeOrigin;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.TypeMismatchException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.Assert;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/** Describes failures in one line. */
public final class FailureMessages {
    private FailureMessages() {}

    /**
     * Names the property that cannot be bound and its type, and the validation errors or the class of a constructor's
     * exception. Other messages are not used, because they repeat the value, which may be a secret.
     */
    public static String withoutValue(Throwable failure, String otherwise) {
        String reason = otherwise;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException bind) {
                reason = String.valueOf(bind.getMessage());
            } else if (cause instanceof BindValidationException invalid) {
                reason += invalid.getValidationErrors().getAllErrors().stream()
                        .map(FailureMessages::withoutValue)
                        .collect(Collectors.joining(", ", ": ", ""));
            }
        }
        Throwable thrown = constructorFailure(failure);
        return thrown == null
                ? reason
                : reason + ": the constructor threw " + thrown.getClass().getName();
    }

    /**
     * Returns the exception of application code that Spring has wrapped, or null if there is none. Spring's own
     * exceptions and those of the built-in converters are omitted, because they repeat the value.
     */
    public static @Nullable Throwable applicationFailure(Throwable failure) {
        boolean converting = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            converting |= cause instanceof ConversionException || cause instanceof TypeMismatchException;
            if (!CodeOrigin.isSpring(cause.getClass()) && !(converting && isFromBuiltInCode(cause))) {
                return cause;
            }
        }
        return constructorFailure(failure);
    }

    /** Returns whether Spring or the JDK threw the exception. An assertion belongs to its caller. */
    private static boolean isFromBuiltInCode(Throwable failure) {
        return Stream.of(failure.getStackTrace())
                .filter(frame -> !frame.getClassName().equals(Assert.class.getName()))
                .limit(1)
                .allMatch(frame -> CodeOrigin.isSpring(frame) || "java.base".equals(frame.getModuleName()));
    }

    /** Returns the exception that the constructor of a bound type threw, or null for any other failure. */
    private static @Nullable Throwable constructorFailure(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException && cause.getCause() instanceof BeanInstantiationException creation) {
                return creation.getCause();
            }
        }
        return null;
    }

    private static String withoutValue(ObjectError error) {
        String message = String.valueOf(error.getDefaultMessage());
        if (!(error instanceof FieldError field)) {
            return message;
        }
        boolean quoted = field.getRejectedValue() instanceof CharSequence value && message.contains(value);
        return field.getField() + " " + (quoted ? "is not valid" : message);
    }

    /** Returns the message of the root cause, preceded by the property name if that is known. */
    @SuppressWarnings("ReferenceEquality")
    static String line(Throwable failure) {
        Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
        String reason = String.valueOf(root.getMessage());
        for (Throwable cause = failure; cause != null && cause != root; cause = cause.getCause()) {
            if (cause instanceof BindException bind) {
                reason = bind.getMessage() + ": " + reason;
            }
        }
        return reason.strip().replaceAll("\\s*\\R\\s*", "; ");
    }
}
