/**
 * What clients and servers have to say in the same way: fields and numbers of the client protocol, names of entries in
 * queues, of a key's history and of nodes. Has no state, and knows no other package.
 */
@NullMarked
package io.latchkey.protocol;

import org.jspecify.annotations.NullMarked;
