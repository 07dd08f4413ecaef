package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigEntry;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.internal.binding.FactoryMethodException;
import io.latchkey.client.internal.binding.ScalarConverter;
import io.latchkey.protocol.StrictText;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The value of a key: UTF-8 text with an optional byte order mark, UTF-16 text with one, or binary data. A single
 * line of text loses its final line breaks. Caches its last conversion. Thread-safe.
 */
final class StoredValue {
    /** Null if the value is not text. */
    final @Nullable String text;
    /** Why there is no text, if the cause is not the encoding. */
    final @Nullable String fault;

    private final byte @Nullable [] bytes;
    /** Whether the text must be omitted from messages. */
    final boolean secret;

    /** Whether the text was decrypted or had placeholders. */
    private final boolean derived;

    final int version;
    final long zxid;
    private final Optional<String> optionalText;
    /** Races are benign and only repeat a conversion. */
    private @Nullable Converted last;

    /** Spares repeated reads a lookup in {@link KeyReads}. Races only repeat that lookup. */
    KeyReads.@Nullable Kind readAs;

    /** Whether {@link #convertTo} has returned the text. Races are benign here too. */
    private boolean readAsText;

    private volatile boolean reported;

    /**
     * @param value null if the text cannot be converted to the type
     * @param failure set if the type's own method has rejected the text
     */
    private record Converted(
            Type type, @Nullable Object value, @Nullable FactoryMethodException failure) {}

    /**
     * @param text null if the value is not text
     * @param fault why there is no text, if the cause is not the encoding
     * @param bytes the stored bytes, or null if they are the text in UTF-8
     * @param secret whether the text must be omitted from messages
     */
    private StoredValue(
            @Nullable String text,
            @Nullable String fault,
            byte @Nullable [] bytes,
            boolean secret,
            boolean derived,
            int version,
            long zxid) {
        this.text = text == null ? null : withoutFinalLineBreaks(text);
        this.derived = derived;
        this.fault = fault;
        this.bytes = bytes;
        this.secret = secret;
        this.version = version;
        this.zxid = zxid;
        this.optionalText = Optional.ofNullable(this.text);
    }

    /** Editors and {@code echo} end a line with a break that is not part of the value. Several lines are unchanged. */
    private static String withoutFinalLineBreaks(String text) {
        int end = text.length();
        while (end > 0 && isLineBreak(text.charAt(end - 1))) {
            end--;
        }
        return end == text.length() || text.chars().limit(end).anyMatch(StoredValue::isLineBreak)
                ? text
                : text.substring(0, end);
    }

    private static boolean isLineBreak(int character) {
        return character == '\n' || character == '\r';
    }

    /** Returns a copy whose visible text differs from the published one. */
    StoredValue withVisibleText(@Nullable String seen, @Nullable String reason, boolean hidden, long newest) {
        return new StoredValue(seen, reason, toBytes(), hidden, true, version, newest);
    }

    /** Returns the cached conversion, or null if it was to another type or failed. */
    @Nullable
    Object cachedConversion(Type type) {
        if (type == String.class) {
            return readAsText ? text : null;
        }
        Converted known = last;
        return known != null && known.type().equals(type) ? known.value() : null;
    }

    /** Converts the value, or returns null if it is invalid. */
    @Nullable
    Object convertTo(Type type) {
        if (type == String.class) {
            readAsText = true;
            return text;
        }
        return conversion(type).value();
    }

    /** Returns the reason to report if the value cannot be converted. It does not contain the value. */
    String whyNot(Type type) {
        return fault != null ? fault : "cannot be converted to " + ScalarConverter.nameOf(type) + factoryReason(type);
    }

    /** Returns a suffix for messages that explains why the type's own method rejects the value, or an empty string. */
    String factoryReason(Type type) {
        FactoryMethodException failure = conversion(type).failure();
        return failure == null ? "" : failure.reason(secret);
    }

    /** Returns what the type's own method throws for the value, unless that could reveal a secret. */
    @Nullable
    Throwable factoryException(Type type) {
        FactoryMethodException failure = conversion(type).failure();
        return failure == null || secret ? null : failure.getCause();
    }

    private Converted conversion(Type type) {
        Converted known = last;
        if (known == null || !known.type().equals(type)) {
            try {
                known = new Converted(type, text == null ? null : ScalarConverter.parse(text, type), null);
            } catch (FactoryMethodException e) {
                known = new Converted(type, null, e);
            }
            last = known;
        }
        return known;
    }

    /** Returns whether this unusable value has not been reported yet. */
    boolean markReported() {
        boolean isNew = !reported;
        reported = true;
        return isNew;
    }

    static StoredValue of(byte[] stored, int version, long zxid) {
        String text = StrictText.unicode(stored);
        // Most values are exactly their text, and are not retained twice.
        boolean isText = text != null
                && Arrays.equals(stored, withoutFinalLineBreaks(text).getBytes(StandardCharsets.UTF_8));
        return new StoredValue(text, null, isText ? null : stored, false, false, version, zxid);
    }

    boolean hasSameContent(StoredValue other) {
        return Objects.equals(text, other.text)
                && ((text != null && (derived || other.derived)) || Arrays.equals(bytes, other.bytes));
    }

    byte[] toBytes() {
        return bytes != null ? bytes.clone() : String.valueOf(text).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the error message for a value that is not text. */
    String notTextMessage(String key) {
        if (fault != null) {
            return "key " + key + " " + fault;
        }
        return "key " + key + ": the value is not valid UTF-8; read it with getBytes, or publish it as UTF-8";
    }

    /**
     * Returns the text.
     *
     * @param prefix the view's prefix, used only in the message
     * @throws ConfigFormatException if the value is not text
     */
    Optional<String> requireText(String prefix, String key) {
        if (text == null) {
            throw new ConfigFormatException(notTextMessage(prefix + "/" + key));
        }
        return optionalText;
    }

    /** @throws ConfigFormatException if the value is not text */
    ConfigEntry entry(String key) {
        if (text == null) {
            throw new ConfigFormatException(notTextMessage(key));
        }
        return new ConfigEntry(text, version, zxid);
    }
}
