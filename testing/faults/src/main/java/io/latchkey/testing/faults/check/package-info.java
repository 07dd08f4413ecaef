/** The checks. They use only the history and the final contents of the replicas, and perform no I/O. */
@NullMarked
package io.latchkey.testing.faults.check;

import org.jspecify.annotations.NullMarked;
