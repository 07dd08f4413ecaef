/** The files that a run saves. */
@NullMarked
package io.latchkey.testing.faults.report;

import org.jspecify.annotations.NullMarked;
