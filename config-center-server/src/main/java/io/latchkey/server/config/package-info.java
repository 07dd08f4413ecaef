/**
 * The data model of the configuration center: namespaces, keys and revisions, and their layout in the tree. Readable
 * from any thread. The subpackages contain the features that change it.
 */
@NullMarked
package io.latchkey.server.config;

import org.jspecify.annotations.NullMarked;
