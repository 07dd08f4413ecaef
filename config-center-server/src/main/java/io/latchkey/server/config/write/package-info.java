/** Plans changes to keys as znode requests. Planning has no side effects and runs on any thread. */
@NullMarked
package io.latchkey.server.config.write;

import org.jspecify.annotations.NullMarked;
