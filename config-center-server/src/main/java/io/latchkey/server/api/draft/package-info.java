/** Messages about drafts and their reviews. */
@NullMarked
package io.latchkey.server.api.draft;

import org.jspecify.annotations.NullMarked;
