/**
 * Keeps a restored, foreign or diverged history out of a cluster. The consensus core assumes that all disks descend
 * from one history, and this package verifies that.
 *
 * <p>{@link io.latchkey.zab.runtime.identity.IdentityRecorder} runs in the engine's turn, and stores what the server
 * learns through the log thread. {@link io.latchkey.zab.runtime.identity.IdentityGate} exchanges it with the peers on
 * the transport's threads.
 */
@NullMarked
package io.latchkey.zab.runtime.identity;

import org.jspecify.annotations.NullMarked;
