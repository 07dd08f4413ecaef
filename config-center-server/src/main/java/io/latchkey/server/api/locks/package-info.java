/** Messages about locks, elections and leases. */
@NullMarked
package io.latchkey.server.api.locks;

import org.jspecify.annotations.NullMarked;
