/** Search across the keys of all namespaces. Runs on worker threads. */
@NullMarked
package io.latchkey.server.config.search;

import org.jspecify.annotations.NullMarked;
