/** Commands that turn keys into files and files into keys: at once, as a plan, or for as long as they run. */
@NullMarked
package io.latchkey.cli.files;

import org.jspecify.annotations.NullMarked;
