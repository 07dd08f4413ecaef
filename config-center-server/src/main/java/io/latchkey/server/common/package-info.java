/**
 * Event loop infrastructure shared by the client views, the peer links and HTTP. This package depends on none of them.
 */
@NullMarked
package io.latchkey.server.common;

import org.jspecify.annotations.NullMarked;
