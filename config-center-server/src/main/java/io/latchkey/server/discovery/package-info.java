/**
 * Reads the service registrations of Curator, Dubbo and Latchkey groups from the tree. It stores nothing, and runs on
 * worker threads because its work grows with the tree.
 */
@NullMarked
package io.latchkey.server.discovery;

import org.jspecify.annotations.NullMarked;
