/** Makes numbers, lists and records of the texts that keys have. Knows no servers. Not part of the public interface. */
@NullMarked
package io.latchkey.client.internal.binding;

import org.jspecify.annotations.NullMarked;
