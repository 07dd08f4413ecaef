/** Commands that run servers. */
@NullMarked
package io.latchkey.cli.server;

import org.jspecify.annotations.NullMarked;
