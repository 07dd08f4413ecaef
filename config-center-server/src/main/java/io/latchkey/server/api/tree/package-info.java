/** Messages about znodes. */
@NullMarked
package io.latchkey.server.api.tree;

import org.jspecify.annotations.NullMarked;
