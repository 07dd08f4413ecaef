package io.latchkey.spring;

import io.latchkey.client.Leadership;

/**
 * The application event published when this instance becomes the leader of an election in {@code latchkey.elections}.
 * A listener can do the leader's work in its method: it runs on a dedicated thread, which is interrupted when the term
 * ends or the application shuts down.
 *
 * @param election the name of the election
 * @param leadership the term, with its fencing token
 */
public record Elected(String election, Leadership leadership) {}
