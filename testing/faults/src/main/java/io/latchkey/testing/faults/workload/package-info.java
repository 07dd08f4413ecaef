/** The clients. Each runs on its own thread and records what it observes. */
@NullMarked
package io.latchkey.testing.faults.workload;

import org.jspecify.annotations.NullMarked;
