/** Splits a file into keys, and joins keys into a file. Pure functions, which the CLI and the HTTP API share. */
@NullMarked
package io.latchkey.server.config.split;

import org.jspecify.annotations.NullMarked;
