package io.latchkey.server.config.format;

/**
 * One property of a document.
 *
 * @param name the name as in Spring Boot, such as {@code pool.sizes[0]}
 * @param value the value as Spring Boot reads it; empty for null and for an empty list
 * @param literal the value before YAML 1.1 resolves it, such as {@code on} for {@code true}
 * @param line the 1-based line on which its key or list item starts
 */
public record Property(String name, String value, String literal, int line) {}
