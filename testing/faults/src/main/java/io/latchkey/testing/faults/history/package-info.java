/** What clients and the test observed during a run. Times are nanoseconds since the start of the run. */
@NullMarked
package io.latchkey.testing.faults.history;

import org.jspecify.annotations.NullMarked;
