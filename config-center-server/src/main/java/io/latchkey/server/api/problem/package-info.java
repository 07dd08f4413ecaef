/** The error response of every operation. */
@NullMarked
package io.latchkey.server.api.problem;

import org.jspecify.annotations.NullMarked;
