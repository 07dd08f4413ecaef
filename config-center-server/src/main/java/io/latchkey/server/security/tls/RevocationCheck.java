package io.latchkey.server.security.tls;

import java.nio.file.Path;

/**
 * The revocation settings of a port.
 *
 * @param lists a file or directory of CRLs issued by the port's CAs
 * @param strict whether to reject a certificate whose CA has no current CRL; otherwise an outdated CRL applies, and
 *     a missing one rejects nothing
 */
public record RevocationCheck(Path lists, boolean strict) {
    @Override
    public String toString() {
        return lists.toString();
    }
}
