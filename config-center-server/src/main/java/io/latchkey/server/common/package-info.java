/**
 * Event loop and parsing infrastructure shared by the client views, the peer links, HTTP and the settings. This package
 * depends on none of them.
 */
@NullMarked
package io.latchkey.server.common;

import org.jspecify.annotations.NullMarked;
