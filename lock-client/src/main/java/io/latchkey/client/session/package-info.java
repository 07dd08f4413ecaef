/** Connect strings, clocks and event loops, for applications that run the client on their own event loop. */
@NullMarked
package io.latchkey.client.session;

import org.jspecify.annotations.NullMarked;
