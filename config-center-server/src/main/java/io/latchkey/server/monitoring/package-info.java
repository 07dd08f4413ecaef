/** Status and metrics of this server, and the status, events and presence information that servers exchange. */
@NullMarked
package io.latchkey.server.monitoring;

import org.jspecify.annotations.NullMarked;
