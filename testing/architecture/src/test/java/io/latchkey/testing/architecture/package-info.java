/** What must be true of the sources themselves, and of the page that leads through them. */
@NullMarked
package io.latchkey.testing.architecture;

import org.jspecify.annotations.NullMarked;
