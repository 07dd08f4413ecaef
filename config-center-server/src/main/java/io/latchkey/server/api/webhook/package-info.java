/** Messages about webhooks, and the events that they receive. */
@NullMarked
package io.latchkey.server.api.webhook;

import org.jspecify.annotations.NullMarked;
