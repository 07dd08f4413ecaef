/**
 * Byte forms of submissions, transactions and trees, for journal, snapshot and peers.
 *
 * <p>Pure functions, for any thread. Each form begins with its version, and every later release reads every earlier
 * one. Bytes that are wrong are a {@link FormatException}.
 */
@NullMarked
package io.latchkey.zab.codec;

import org.jspecify.annotations.NullMarked;
