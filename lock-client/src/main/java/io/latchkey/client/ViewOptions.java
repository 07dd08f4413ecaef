package io.latchkey.client;

import org.jspecify.annotations.Nullable;

/**
 * Options that control how a {@link ConfigView} resolves values. Start with {@link #defaults}. Immutable.
 *
 * @param lastGood whether the first read of an invalid value returns the fallback instead of throwing; see {@link #withLastGood}
 * @param placeholders whether references to other keys are resolved; see {@link #withPlaceholders}
 * @param cipher decrypts values, or null to use the client's cipher; see {@link #withCipher}
 */
public record ViewOptions(
        boolean lastGood, boolean placeholders, @Nullable ConfigCipher cipher) {
    private static final ViewOptions DEFAULTS = new ViewOptions(false, false, null);

    /**
     * Returns the options of {@link ConfigClient#view(String)}: the first read of an invalid value throws, placeholders are not
     * resolved, and the client's cipher is used.
     */
    public static ViewOptions defaults() {
        return DEFAULTS;
    }

    /**
     * Returns a copy whose getters and handles return their fallback if a value is already invalid when it is first read.
     * The value is logged once, without its content, and reported to the servers as refused. After a successful read,
     * every view keeps its last valid values.
     */
    public ViewOptions withLastGood() {
        return new ViewOptions(true, placeholders, cipher);
    }

    /**
     * Returns a copy that resolves {@code ${other.key}} and {@code ${other.key:default}} against the keys of the view.
     * A value changes when a key that it references changes. Encrypted values are never searched for placeholders.
     *
     * <p>A backslash escapes a placeholder: {@code \${user}} yields {@code ${user}}. Directly before a placeholder, two
     * backslashes yield one: {@code DOMAIN\\${user}} yields {@code DOMAIN\admin}. Other backslashes are unchanged.
     *
     * <p>The first read of a value throws {@link ConfigFormatException} if a placeholder has neither a key nor a default, or if
     * the references form a cycle.
     */
    public ViewOptions withPlaceholders() {
        return new ViewOptions(lastGood, true, cipher);
    }

    /** Returns a copy that decrypts values with {@code own} instead of {@link ClientOptions.Builder#cipher}. */
    public ViewOptions withCipher(ConfigCipher own) {
        return new ViewOptions(lastGood, placeholders, own);
    }
}
