/** Infrastructure shared by all commands: options, the HTTP client, tables and exit codes. */
@NullMarked
package io.latchkey.cli.support;

import org.jspecify.annotations.NullMarked;
