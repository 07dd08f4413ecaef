/**
 * Binary formats of submissions, transactions and trees, for the journal, snapshots and peers.
 *
 * <p>The codecs are pure functions and thread-safe. Each format starts with a version, and every release reads all
 * earlier versions. Malformed input causes a {@link FormatException}.
 */
@NullMarked
package io.latchkey.zab.codec;

import org.jspecify.annotations.NullMarked;
