/** {@code latchkey init}, which writes the settings and certificates of a cluster. It contacts no server. */
@NullMarked
package io.latchkey.cli.init;

import org.jspecify.annotations.NullMarked;
