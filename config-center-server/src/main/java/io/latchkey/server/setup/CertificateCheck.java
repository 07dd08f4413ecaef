package io.latchkey.server.setup;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.audit.AuditSyslog;
import io.latchkey.server.peer.PeerConfig;
import io.latchkey.server.peer.PeerCredentials;
import io.latchkey.server.security.tls.ClientTls;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.settings.ConfigException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Loads a server's certificates, private keys and CRLs in the same way as the server, without starting it. */
public final class CertificateCheck {
    private final List<String> problems = new ArrayList<>();

    private CertificateCheck() {}

    /**
     * Blocks.
     *
     * @throws ConfigException with one problem for each port whose files are missing or invalid
     */
    public static void run(ServerConfig config) throws ConfigException {
        CertificateCheck check = new CertificateCheck();
        ServerTls.Config http = config.protection().http();
        if (http != null) {
            check.load("the HTTP port", () -> ServerTls.check(http));
        }
        ServerConfig.ClientPort clients = config.protection().clients();
        if (clients != null) {
            check.load("the client port", () -> ServerTls.check(clients.tls()));
        }
        PeerConfig peers = config.peers();
        PeerCredentials.Tls peerFiles =
                peers == null ? null : peers.credentials().tls();
        if (peerFiles != null) {
            check.load("the peer port", () -> ServerTls.check(peerFiles.port()));
        }
        AuditSyslog.Collector syslog = config.protection().collector();
        if (syslog != null) {
            check.load("http.auditSyslog", () -> ClientTls.clientOptions(syslog.certificate(), syslog.authority()));
        }
        KeyStoreSource receivers = config.protection().webhookAuthority();
        if (receivers != null) {
            check.load("http.webhookCa", () -> ClientTls.jvmTrustAnd(receivers));
        }
        if (!check.problems.isEmpty()) {
            throw new ConfigException(check.problems);
        }
    }

    private void load(String purpose, Loader loader) {
        try {
            loader.load();
        } catch (IOException e) {
            problems.add("cannot load the TLS files of " + purpose + ": " + e.getMessage());
        }
    }

    private interface Loader {
        void load() throws IOException;
    }
}
