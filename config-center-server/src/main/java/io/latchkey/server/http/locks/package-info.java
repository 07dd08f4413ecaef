/** Endpoints for locks, elections and leases. */
@NullMarked
package io.latchkey.server.http.locks;

import org.jspecify.annotations.NullMarked;
