/**
 * Links to the other servers of the cluster: dialing, authentication, and in-order frame delivery for the lifetime of a
 * link.
 */
@NullMarked
package io.latchkey.server.peer;

import org.jspecify.annotations.NullMarked;
