/** Messages about namespaces, keys and releases, and the parts that other subjects share. */
@NullMarked
package io.latchkey.server.api.config;

import org.jspecify.annotations.NullMarked;
