package io.latchkey.server.delivery;

/**
 * A client and its last acknowledgment.
 *
 * @param server the server that it is or was connected to, or 0 for this one
 */
public record SubscriberEntry(ConfigSubscriber subscriber, DeliveryAck receipt, int server) {}
