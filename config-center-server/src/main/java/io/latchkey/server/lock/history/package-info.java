/**
 * The local history of lock holds and election terms: its retention, files and queries. The lock monitor's thread adds
 * holds, a writer thread appends them to the files, and worker threads run the queries.
 */
@NullMarked
package io.latchkey.server.lock.history;

import org.jspecify.annotations.NullMarked;
