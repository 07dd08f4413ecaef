/** Derives lock names from an application's keys. Thread-safe. */
@NullMarked
package io.latchkey.spring.internal.names;

import org.jspecify.annotations.NullMarked;
