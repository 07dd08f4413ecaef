/** The HTTP protocol of Apollo's config service. */
@NullMarked
package io.latchkey.compat.apollo;

import org.jspecify.annotations.NullMarked;
