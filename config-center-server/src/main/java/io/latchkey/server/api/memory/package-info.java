/** Messages about the memory of a server. */
@NullMarked
package io.latchkey.server.api.memory;

import org.jspecify.annotations.NullMarked;
