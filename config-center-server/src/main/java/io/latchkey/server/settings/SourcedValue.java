package io.latchkey.server.settings;

/**
 * A raw value and its source.
 *
 * @param location a human-readable location
 */
record SourcedValue(String text, Source source, String location) {
    /** Later sources take precedence over earlier ones. */
    enum Source {
        DEFAULT,
        FILE,
        ENVIRONMENT,
        FLAG
    }
}
