package io.latchkey.server.config.format;

/**
 * One property of a document.
 *
 * @param name the name as in Spring Boot, such as {@code pool.sizes[0]}
 * @param typed the String, Boolean or Number that Spring Boot reads; empty for null and for an empty list
 * @param literal the value before YAML 1.1 resolves it, such as {@code on} for {@code true}
 * @param line the 1-based line on which its key or list item starts
 */
public record Property(String name, Object typed, String literal, int line) {
    /** Returns the value as text. */
    public String value() {
        return typed.toString();
    }
}
