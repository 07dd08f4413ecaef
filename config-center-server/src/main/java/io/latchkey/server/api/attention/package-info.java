/** The list of pending and failed changes, which spans the other subjects. */
@NullMarked
package io.latchkey.server.api.attention;

import org.jspecify.annotations.NullMarked;
