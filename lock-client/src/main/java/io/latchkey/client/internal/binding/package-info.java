/** Converts text values to numbers, lists and records, independently of any server. Internal API. */
@NullMarked
package io.latchkey.client.internal.binding;

import org.jspecify.annotations.NullMarked;
