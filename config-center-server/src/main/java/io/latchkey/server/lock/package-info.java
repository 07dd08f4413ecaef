/**
 * Inspection of the lock and election queues in the tree, and leases: sessions that the server maintains so that HTTP
 * clients can hold locks.
 */
@NullMarked
package io.latchkey.server.lock;

import org.jspecify.annotations.NullMarked;
