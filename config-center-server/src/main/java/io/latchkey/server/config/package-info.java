/**
 * The configuration center, built on the tree: namespaces, keys, revisions, multi-key releases, drafts and their
 * review, and value formats. Write rules run on the leader's engine thread; plans and reads run on any thread.
 * Documents are parsed on worker threads, never on the engine thread.
 */
@NullMarked
package io.latchkey.server.config;

import org.jspecify.annotations.NullMarked;
