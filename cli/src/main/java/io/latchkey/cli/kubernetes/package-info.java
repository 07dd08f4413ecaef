/** The command that the Helm chart runs to restart servers and change the membership. */
@NullMarked
package io.latchkey.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
