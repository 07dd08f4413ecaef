/** TLS for all ports and outgoing connections. Certificates, keys and CRLs are reloaded when their files change. */
@NullMarked
package io.latchkey.server.security.tls;

import org.jspecify.annotations.NullMarked;
