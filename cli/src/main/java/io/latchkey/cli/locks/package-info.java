/** Commands for locks and elections, and the run of a program under one. */
@NullMarked
package io.latchkey.cli.locks;

import org.jspecify.annotations.NullMarked;
