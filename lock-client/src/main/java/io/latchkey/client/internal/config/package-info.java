/** The key cache behind configuration views, and publishing. Internal API. */
@NullMarked
package io.latchkey.client.internal.config;

import org.jspecify.annotations.NullMarked;
