package io.latchkey.spring.internal.names;

/**
 * The text of a key within a lock name.
 *
 * @param canonical the same for equal keys in every JVM
 * @param legacy the text in earlier releases, which can depend on the time zone, iteration order or object identity
 */
public record KeyText(String canonical, String legacy) {
    /** Returns the text of a key that has always been stable. */
    public static KeyText of(String text) {
        return new KeyText(text, text);
    }
}
