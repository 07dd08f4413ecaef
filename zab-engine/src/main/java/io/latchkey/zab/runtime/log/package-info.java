/**
 * Makes the history durable. The log thread owns the journal: it writes everything queued during the previous fsync,
 * fsyncs once, and reports the last ticket to the inbox. Batches grow with the load, without a timer. An event loop
 * that supports disk I/O borrows the journal for small batches while the log thread is idle.
 *
 * <p>{@link JournalBatch} collects the writes of one engine turn. A failed write or fsync stops the server, because the
 * disk content is then unknown.
 */
@NullMarked
package io.latchkey.zab.runtime.log;

import org.jspecify.annotations.NullMarked;
