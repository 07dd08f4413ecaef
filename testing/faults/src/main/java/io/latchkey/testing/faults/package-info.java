/** The black-box fault test, {@code bin/latchkey-faults}: its command line and the phases of a run. */
@NullMarked
package io.latchkey.testing.faults;

import org.jspecify.annotations.NullMarked;
