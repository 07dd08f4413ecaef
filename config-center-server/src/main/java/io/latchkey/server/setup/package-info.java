/** Validates the settings together, and derives the configuration of each component. Runs before the server starts. */
@NullMarked
package io.latchkey.server.setup;

import org.jspecify.annotations.NullMarked;
