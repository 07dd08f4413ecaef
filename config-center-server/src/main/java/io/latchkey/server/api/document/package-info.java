/** Messages about values that are documents, such as YAML files. */
@NullMarked
package io.latchkey.server.api.document;

import org.jspecify.annotations.NullMarked;
