/** Syntax checks, schema checks and properties of values, in bounded time and memory. Independent of the tree. */
@NullMarked
package io.latchkey.server.config.format;

import org.jspecify.annotations.NullMarked;
