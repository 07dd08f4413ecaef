/** Znode and subtree watches that are shared within a client and survive reconnections. */
@NullMarked
package io.latchkey.client.internal.watch;

import org.jspecify.annotations.NullMarked;
