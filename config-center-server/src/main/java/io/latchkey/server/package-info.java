/** Server configuration, and the startup and shutdown order of its components. */
@NullMarked
package io.latchkey.server;

import org.jspecify.annotations.NullMarked;
