/** One event loop's view of the committed tree, and the path of writes from that loop to the engine and back. */
@NullMarked
package io.latchkey.server.replica;

import org.jspecify.annotations.NullMarked;
