/**
 * Parses certificates and private keys in all common formats, for the server, the Java client and the CLI. Starts no
 * threads and depends on no other package.
 */
@NullMarked
package io.latchkey.certificates;

import org.jspecify.annotations.NullMarked;
