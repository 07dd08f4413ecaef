/** Messages about subscribed instances and their delivery status. */
@NullMarked
package io.latchkey.server.api.delivery;

import org.jspecify.annotations.NullMarked;
