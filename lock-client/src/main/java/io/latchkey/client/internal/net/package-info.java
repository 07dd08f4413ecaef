/**
 * The client's only access to the operating system: threads, timers, DNS and sockets. The rest of the client depends
 * only on {@link io.latchkey.client.internal.net.Network}. Unless the application supplies a loop, a client runs on
 * {@link io.latchkey.client.internal.net.SelectorNetwork}, which requires only the JDK.
 */
@NullMarked
package io.latchkey.client.internal.net;

import org.jspecify.annotations.NullMarked;
