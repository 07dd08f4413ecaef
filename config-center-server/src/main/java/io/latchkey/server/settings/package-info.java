/** Loads a server's settings from the defaults, a Latchkey or ZooKeeper file, the environment and flags. */
@NullMarked
package io.latchkey.server.settings;

import org.jspecify.annotations.NullMarked;
