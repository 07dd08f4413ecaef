/** The startup and shutdown order of a server's components. */
@NullMarked
package io.latchkey.server;

import org.jspecify.annotations.NullMarked;
