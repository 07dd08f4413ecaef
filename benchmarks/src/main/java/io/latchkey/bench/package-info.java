/** The load generator, which compares servers side by side over the ZooKeeper client protocol. */
@NullMarked
package io.latchkey.bench;

import org.jspecify.annotations.NullMarked;
