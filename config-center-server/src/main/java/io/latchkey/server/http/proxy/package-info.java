/** Proxying to the other clusters that the admin UI shows. */
@NullMarked
package io.latchkey.server.http.proxy;

import org.jspecify.annotations.NullMarked;
