/** Commands for users, roles, tokens and the audit log. */
@NullMarked
package io.latchkey.cli.access;

import org.jspecify.annotations.NullMarked;
