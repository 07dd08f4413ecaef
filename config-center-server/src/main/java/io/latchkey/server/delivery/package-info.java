/**
 * Who sees what of the configuration, and has it. Each event loop has a {@link SubscriptionDispatcher}, which tells followers of a
 * namespace what changes, with the values, in the order of the commits: HTTP's event streams and the subscriptions of
 * the client protocol. {@link GrayOverlay} says which values of gray releases are theirs. {@link DeliveryTable} knows what
 * each client has taken or refused, at whichever server; nothing of that is stored.
 */
@NullMarked
package io.latchkey.server.delivery;

import org.jspecify.annotations.NullMarked;
