package io.latchkey.server.zk;

import java.util.List;

/**
 * The certificate that a client has shown. An authority that the port trusts has signed it.
 *
 * @param subject in the form of RFC 2253, as ACLs of the scheme {@code x509} have it
 * @param users names in the certificate that may be the name of its user
 */
record ClientCertificate(String subject, List<String> users) {
    ClientCertificate {
        users = List.copyOf(users);
    }
}
