/** The requests and responses of the HTTP API, as records that the server and the CLI share. */
@NullMarked
package io.latchkey.server.api;

import org.jspecify.annotations.NullMarked;
