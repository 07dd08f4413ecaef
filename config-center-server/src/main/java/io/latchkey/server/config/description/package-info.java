/** The descriptions of keys, which are stored apart from their values and versions. Usable on any thread. */
@NullMarked
package io.latchkey.server.config.description;

import org.jspecify.annotations.NullMarked;
