/** Commands for users, roles, tokens, and the record of who did what. */
@NullMarked
package io.latchkey.cli.access;

import org.jspecify.annotations.NullMarked;
