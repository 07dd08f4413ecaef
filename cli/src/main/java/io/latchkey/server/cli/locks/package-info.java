/** Commands for locks and elections, and the run of a program under one. */
@NullMarked
package io.latchkey.server.cli.locks;

import org.jspecify.annotations.NullMarked;
