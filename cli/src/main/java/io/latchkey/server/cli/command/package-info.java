/** What every command needs: options, the HTTP client, tables, exit codes. */
@NullMarked
package io.latchkey.server.cli.command;

import org.jspecify.annotations.NullMarked;
