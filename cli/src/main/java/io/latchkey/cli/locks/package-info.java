/** Commands for locks and elections, including running a process under them. */
@NullMarked
package io.latchkey.cli.locks;

import org.jspecify.annotations.NullMarked;
