/** Other clusters, which the admin UI shows beside this one. */
@NullMarked
package io.latchkey.server.http.proxy;

import org.jspecify.annotations.NullMarked;
