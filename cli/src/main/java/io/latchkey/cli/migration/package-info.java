/** Reads and writes what other configuration centers export: their names and formats, as our keys. */
@NullMarked
package io.latchkey.cli.migration;

import org.jspecify.annotations.NullMarked;
