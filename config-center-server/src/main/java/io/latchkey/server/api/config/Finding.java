package io.latchkey.server.api.config;

/** A value that does not match its declared format. {@code line} is 0 for a schema violation. */
public record Finding(String key, String format, int line, int column, String path, String message) {}
