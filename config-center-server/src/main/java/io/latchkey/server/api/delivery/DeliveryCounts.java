package io.latchkey.server.api.delivery;

/** The number of instances in each state. */
public record DeliveryCounts(
        int offline, int pending, int refused, int restart, int overridden, int gray, int unconfirmed, int applied) {}
