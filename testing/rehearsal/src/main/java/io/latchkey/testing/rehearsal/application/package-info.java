/** Code that runs in the application processes. It uses only released APIs, because it also runs before an upgrade. */
@NullMarked
package io.latchkey.testing.rehearsal.application;

import org.jspecify.annotations.NullMarked;
