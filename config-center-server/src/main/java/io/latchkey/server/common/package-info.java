/**
 * What clients' views, links between servers and HTTP share, since all of them live on event loops. This package knows
 * none of them.
 */
@NullMarked
package io.latchkey.server.common;

import org.jspecify.annotations.NullMarked;
