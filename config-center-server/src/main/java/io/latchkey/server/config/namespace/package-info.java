/**
 * Changes to a namespace's settings, and the write rule that enforces them and the quota on the leader's engine thread.
 */
@NullMarked
package io.latchkey.server.config.namespace;

import org.jspecify.annotations.NullMarked;
