/** Records revisions and releases, and evicts and purges them. The write rules run on the leader's engine thread. */
@NullMarked
package io.latchkey.server.config.history;

import org.jspecify.annotations.NullMarked;
