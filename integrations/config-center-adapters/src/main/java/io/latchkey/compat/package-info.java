/**
 * Adapters for the unmodified clients of other configuration centers. The server loads them as a service and enables
 * the ones listed in {@code http.adapters}.
 */
@NullMarked
package io.latchkey.compat;

import org.jspecify.annotations.NullMarked;
