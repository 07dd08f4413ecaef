/** Local configuration files for when no server is reachable. Internal API. */
@NullMarked
package io.latchkey.client.internal.snapshot;

import org.jspecify.annotations.NullMarked;
