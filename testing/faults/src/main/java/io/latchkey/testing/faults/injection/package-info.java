/** The faults, and the plan that a seed derives from them. */
@NullMarked
package io.latchkey.testing.faults.injection;

import org.jspecify.annotations.NullMarked;
