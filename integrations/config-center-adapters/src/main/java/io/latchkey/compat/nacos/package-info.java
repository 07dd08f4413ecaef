/** The Nacos configuration protocol: HTTP for clients up to version 1.4, and gRPC for later ones. */
@NullMarked
package io.latchkey.compat.nacos;

import org.jspecify.annotations.NullMarked;
