/** Messages about servers, their health and their sessions. */
@NullMarked
package io.latchkey.server.api.cluster;

import org.jspecify.annotations.NullMarked;
