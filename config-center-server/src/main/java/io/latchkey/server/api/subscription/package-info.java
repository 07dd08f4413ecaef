/** Messages with which clients follow the changes of a namespace: subscriptions, long polls and events. */
@NullMarked
package io.latchkey.server.api.subscription;

import org.jspecify.annotations.NullMarked;
