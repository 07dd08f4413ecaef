/** Reads and writes the export formats of other configuration centers, mapping their names and formats to keys. */
@NullMarked
package io.latchkey.cli.migration;

import org.jspecify.annotations.NullMarked;
