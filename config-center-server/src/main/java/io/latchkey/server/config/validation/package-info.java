/** The formats that a namespace declares, and their enforcement. Documents are never parsed on the engine thread. */
@NullMarked
package io.latchkey.server.config.validation;

import org.jspecify.annotations.NullMarked;
