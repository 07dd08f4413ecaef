/**
 * The immutable replicated state, and the rules that turn requests into transactions.
 *
 * <p>{@link DataTree} is thread-safe. On the leader, {@link Preparer} turns a {@link Request} into a {@link Txn}, which
 * every server applies deterministically.
 */
@NullMarked
package io.latchkey.zab.tree;

import org.jspecify.annotations.NullMarked;
