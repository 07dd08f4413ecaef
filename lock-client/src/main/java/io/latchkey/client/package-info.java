/**
 * Distributed locks with fencing tokens, leader election and dynamic configuration. The entry points are {@link
 * io.latchkey.client.LockClient} and {@link io.latchkey.client.ConfigClient}.
 */
@NullMarked
package io.latchkey.client;

import org.jspecify.annotations.NullMarked;
