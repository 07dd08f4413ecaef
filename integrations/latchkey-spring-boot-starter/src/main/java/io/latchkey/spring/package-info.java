/**
 * Latchkey for Spring Boot: {@link io.latchkey.spring.Locked} methods, leader elections and live configuration.
 * The packages under {@code io.latchkey.spring.internal} can change in any version.
 */
@NullMarked
package io.latchkey.spring;

import org.jspecify.annotations.NullMarked;
