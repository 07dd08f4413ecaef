/** Checks the sources against the architecture rules and the documentation. */
@NullMarked
package io.latchkey.testing.architecture;

import org.jspecify.annotations.NullMarked;
