package io.latchkey.spring;

import io.latchkey.client.Leadership;
import io.latchkey.client.LossReason;

/**
 * The application event published once after each {@link Elected}, when the term has ended and the listeners of that
 * event have returned. If this instance resigns or shuts down, no successor is elected until the synchronous listeners
 * of this event return. The instance rejoins the election unless it is shutting down.
 *
 * @param election the name of the election
 * @param leadership the term that ended
 * @param reason why the term ended
 */
public record Deposed(String election, Leadership leadership, LossReason reason) {}
