/** Release records, and views of a namespace at an earlier point in time. Readable from any thread. */
@NullMarked
package io.latchkey.server.config.release;

import org.jspecify.annotations.NullMarked;
