/** Group membership. Internal API. */
@NullMarked
package io.latchkey.client.internal.group;

import org.jspecify.annotations.NullMarked;
