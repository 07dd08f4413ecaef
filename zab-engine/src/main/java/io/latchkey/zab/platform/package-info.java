/** Platform-specific file operations that {@code java.nio} does not provide. */
@NullMarked
package io.latchkey.zab.platform;

import org.jspecify.annotations.NullMarked;
