/** Commands that run servers. */
@NullMarked
package io.latchkey.server.cli.server;

import org.jspecify.annotations.NullMarked;
