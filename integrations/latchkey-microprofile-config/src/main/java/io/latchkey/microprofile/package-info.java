/**
 * Latchkey namespaces as MicroProfile Config sources. Applications do not call this package; they add the dependency
 * and set {@code latchkey.namespaces}.
 */
@NullMarked
package io.latchkey.microprofile;

import org.jspecify.annotations.NullMarked;
