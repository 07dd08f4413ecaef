package io.latchkey.spring;

import io.latchkey.client.Leadership;

/**
 * The application event published when this instance becomes the leader of an election in {@code latchkey.elections}.
 * A listener can do the leader's work in its method: each listener runs on a dedicated thread, concurrently with the
 * others. The thread is interrupted when the term ends or the application shuts down. If a listener throws, or its
 * future or reactive result fails, the exception is logged, the instance resigns, and it rejoins the election after a
 * second. A reactive result is cancelled when the term ends.
 *
 * @param election the name of the election
 * @param leadership the term, with its fencing token
 */
public record Elected(String election, Leadership leadership) {}
