/**
 * Change delivery, gray releases and delivery status. Each event loop has a {@link SubscriptionDispatcher}, which
 * pushes changes and their values in commit order to a namespace's subscribers: HTTP event streams and client protocol
 * subscriptions. {@link GrayOverlay} selects each subscriber's gray values. {@link DeliveryTable} tracks in memory what
 * each client on any server has applied or rejected.
 */
@NullMarked
package io.latchkey.server.delivery;

import org.jspecify.annotations.NullMarked;
