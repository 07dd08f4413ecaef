/** Messages about registered services. */
@NullMarked
package io.latchkey.server.api.discovery;

import org.jspecify.annotations.NullMarked;
