/** Derives from a transaction which values it publishes, restores or holds back. Runs on any thread. */
@NullMarked
package io.latchkey.server.config.effect;

import org.jspecify.annotations.NullMarked;
