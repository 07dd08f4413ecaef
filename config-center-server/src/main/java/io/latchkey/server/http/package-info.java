/** Routing for the HTTP API and the admin UI. Each subject area has a subpackage. */
@NullMarked
package io.latchkey.server.http;

import org.jspecify.annotations.NullMarked;
