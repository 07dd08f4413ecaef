/** Configuration commands. */
@NullMarked
package io.latchkey.cli.config;

import org.jspecify.annotations.NullMarked;
