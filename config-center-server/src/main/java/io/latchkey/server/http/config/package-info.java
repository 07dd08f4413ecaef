/** Endpoints for namespaces and keys, and event streams of their changes. */
@NullMarked
package io.latchkey.server.http.config;

import org.jspecify.annotations.NullMarked;
