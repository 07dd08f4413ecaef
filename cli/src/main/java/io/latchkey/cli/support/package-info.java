/** What every command needs: options, the HTTP client, tables, exit codes. */
@NullMarked
package io.latchkey.cli.support;

import org.jspecify.annotations.NullMarked;
