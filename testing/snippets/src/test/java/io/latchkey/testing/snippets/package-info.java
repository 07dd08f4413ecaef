/** Compiles the Java code in the documentation. */
@NullMarked
package io.latchkey.testing.snippets;

import org.jspecify.annotations.NullMarked;
