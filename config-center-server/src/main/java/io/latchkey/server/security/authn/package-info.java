/** Verification of passwords and SASL DIGEST-MD5 credentials, with throttling of failed attempts. */
@NullMarked
package io.latchkey.server.security.authn;

import org.jspecify.annotations.NullMarked;
