/** Log output: its format, levels and redaction. */
@NullMarked
package io.latchkey.server.logging;

import org.jspecify.annotations.NullMarked;
