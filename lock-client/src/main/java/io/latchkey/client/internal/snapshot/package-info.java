/** Configuration in files, for times when no server answers. Not part of the public interface. */
@NullMarked
package io.latchkey.client.internal.snapshot;

import org.jspecify.annotations.NullMarked;
