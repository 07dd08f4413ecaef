/** Operates a secured cluster with the commands of the guides, and checks what its applications experience. */
@NullMarked
package io.latchkey.testing.rehearsal;

import org.jspecify.annotations.NullMarked;
