/** Drafts and their approvals. Plans and reads run on any thread. */
@NullMarked
package io.latchkey.server.config.draft;

import org.jspecify.annotations.NullMarked;
