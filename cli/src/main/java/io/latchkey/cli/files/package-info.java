/** Commands that convert between keys and files: once, as a plan, or continuously. */
@NullMarked
package io.latchkey.cli.files;

import org.jspecify.annotations.NullMarked;
