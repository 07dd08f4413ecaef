package io.latchkey.server.config.split;

/** Bounds the properties of one conversion, which YAML aliases and long parent names can multiply. */
final class SizeBudget {
    static final int PROPERTIES_MAX = 20_000;
    private static final int CHARACTERS_MAX = 4_000_000;

    private int properties;
    private long characters;

    void spend(String name, String value) throws ConversionException {
        characters += (long) name.length() + value.length();
        if (++properties > PROPERTIES_MAX || characters > CHARACTERS_MAX) {
            throw new ConversionException("one file must not exceed " + PROPERTIES_MAX + " properties or "
                    + CHARACTERS_MAX + " characters; use several files");
        }
    }
}
