package io.latchkey.server.api.config;

/** A key that a release has changed, and its version afterwards. */
public record ReleasedKey(String key, int version, String kind) {}
