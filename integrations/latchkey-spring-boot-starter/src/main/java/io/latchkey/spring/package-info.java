/**
 * Latchkey for Spring Boot. {@link io.latchkey.spring.LatchkeyLoader} loads the imported namespaces before any bean
 * exists, {@link io.latchkey.spring.ReadTracker} records who reads their properties, and {@link
 * io.latchkey.spring.Reconciler} applies changes on a dedicated thread.
 */
@NullMarked
package io.latchkey.spring;

import org.jspecify.annotations.NullMarked;
