/** The command line: one class per command. */
@NullMarked
package io.latchkey.cli;

import org.jspecify.annotations.NullMarked;
