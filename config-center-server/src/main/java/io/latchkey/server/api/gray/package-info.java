/** Messages about active gray releases. */
@NullMarked
package io.latchkey.server.api.gray;

import org.jspecify.annotations.NullMarked;
