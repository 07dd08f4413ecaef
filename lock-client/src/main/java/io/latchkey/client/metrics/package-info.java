/** Micrometer metrics for the clients. Requires Micrometer on the classpath. */
@NullMarked
package io.latchkey.client.metrics;

import org.jspecify.annotations.NullMarked;
