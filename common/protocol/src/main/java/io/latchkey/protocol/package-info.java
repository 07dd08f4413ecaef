/**
 * Definitions shared by clients and servers: the fields and codes of the client protocol, and the naming of queue
 * entries, key history and znodes. Stateless, and depends on no other package.
 */
@NullMarked
package io.latchkey.protocol;

import org.jspecify.annotations.NullMarked;
