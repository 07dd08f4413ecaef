/** The CLI, with one class per command. */
@NullMarked
package io.latchkey.cli;

import org.jspecify.annotations.NullMarked;
