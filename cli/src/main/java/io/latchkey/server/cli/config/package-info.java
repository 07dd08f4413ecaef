/** Commands for configuration. */
@NullMarked
package io.latchkey.server.cli.config;

import org.jspecify.annotations.NullMarked;
