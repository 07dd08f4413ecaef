/**
 * Certificates and private keys in all forms in which people have them. Server, Java client and command line read them
 * by this code. Has no thread, opens no file, and knows no other package.
 */
@NullMarked
package io.latchkey.certificates;

import org.jspecify.annotations.NullMarked;
