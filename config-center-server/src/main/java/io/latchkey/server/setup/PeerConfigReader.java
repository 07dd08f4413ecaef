package io.latchkey.server.setup;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.peer.EnsembleConfig;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.peer.PeerConfig;
import io.latchkey.server.peer.PeerCredentials;
import io.latchkey.server.security.tls.NativeTls;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the peer settings of a {@link ServerConfig}. */
record PeerConfigReader(SettingsValidator settings) {
    /** Returns null if the server has no peers or the settings are invalid. */
    @Nullable
    PeerConfig read(int id) {
        Map<Integer, MemberSpec> entries = settings.find(Settings.PEERS_SERVERS);
        if (entries == null) {
            return null;
        }
        SortedMap<Integer, PeerAddress> servers = new TreeMap<>();
        entries.forEach((server, entry) -> servers.put(server, entry.peers()));
        String place = settings.sourceOf(Settings.PEERS_SERVERS);
        PeerAddress self = servers.get(id);
        if (self == null) {
            settings.addProblem(
                    Settings.ID,
                    "server ID " + id + " is not listed in " + place + ", which contains " + servers.keySet());
            return null;
        }
        String given = settings.find(Settings.PEERS_ADDRESS);
        String bind = given == null ? self.host() : given;
        int found = settings.problems().size();
        PeerCredentials trust = trust();
        boolean broken =
                settings.problems().size() > found; // In that case it is unknown whether the credentials would suffice.
        String unprotected = firstUnprotectedAddress(servers, bind, trust);
        if (servers.size() == 1 && unprotected != null) {
            // The server stays standalone, and an unauthenticated peer port must not be reachable.
            return null;
        }
        if (unprotected != null && !broken) {
            settings.problems()
                    .add(unprotected
                            + " and is reachable from other hosts, so peer authentication is required. On all servers, set"
                            + " peers.cluster and either peers.secretFile or peers.tlsCertificate, peers.tlsKey and"
                            + " peers.tlsCa. To disable this check, set peers.insecure to true");
        }
        int frameBytesMax = settings.get(Settings.PEERS_FRAME_BYTES_MAX);
        long unsentBytesMax = settings.get(Settings.PEERS_UNSENT_BYTES_MAX);
        if (unsentBytesMax < frameBytesMax) {
            settings.addProblem(
                    Settings.PEERS_UNSENT_BYTES_MAX,
                    unsentBytesMax + " must be at least peers.frameBytesMax, " + frameBytesMax);
            return null;
        }
        return new PeerConfig(
                id, new EnsembleConfig(servers), bind, trust, frameBytesMax, unsentBytesMax, PeerConfig.Timing.DEFAULT);
    }

    /**
     * Returns the first address for which {@code trust} is insufficient, phrased as the start of a sentence, or
     * null if there is none.
     */
    private @Nullable String firstUnprotectedAddress(
            Map<Integer, PeerAddress> servers, String bind, PeerCredentials trust) {
        String place = settings.sourceOf(Settings.PEERS_SERVERS);
        String found = null;
        for (Map.Entry<Integer, PeerAddress> server : servers.entrySet()) {
            PeerAddress address = server.getValue();
            if (server.getKey() != (int) settings.get(Settings.ID) && address.isWildcard()) {
                settings.addProblem(
                        Settings.PEERS_SERVERS,
                        "server " + server.getKey() + " has the wildcard address " + address
                                + "; it must be an address that the other servers can connect to");
            }
            if (found == null && !trust.allows(address.host())) {
                found = place + ": server " + server.getKey() + " is at " + address;
            }
        }
        if (found == null && !trust.allows(bind)) {
            found = settings.sourceOf(Settings.PEERS_ADDRESS) + ": the peer port binds to \"" + bind + "\"";
        }
        return found;
    }

    private PeerCredentials trust() {
        String cluster = settings.find(Settings.PEERS_CLUSTER);
        String secret = settings.secret(Settings.PEERS_SECRET, Settings.PEERS_SECRET_FILE);
        return new PeerCredentials(
                cluster == null ? "" : cluster, secret, tls(), settings.get(Settings.PEERS_INSECURE));
    }

    private PeerCredentials.@Nullable Tls tls() {
        KeyStoreSource certificate = settings.certificate(Settings.PEERS_TLS_CERTIFICATE);
        KeyStoreSource authority = settings.authority(Settings.PEERS_TLS_AUTHORITY);
        Setting<Path> key = Settings.PEERS_TLS_CERTIFICATE.key();
        checkReadable(Settings.PEERS_TLS_CERTIFICATE.file());
        checkReadable(key);
        checkReadable(Settings.PEERS_TLS_AUTHORITY.file());
        if (certificate != null && authority != null) {
            checkReadable(Settings.PEERS_TLS_REVOKED);
            return new PeerCredentials.Tls(
                    certificate,
                    authority,
                    settings.find(Settings.PEERS_TLS_REVOKED),
                    NativeTls.parse(settings.get(Settings.ENGINE_NATIVE_TLS)));
        }
        if (certificate != null || authority != null || settings.find(key) != null) {
            settings.problems()
                    .add("peer TLS requires peers.tlsCertificate, peers.tlsCa and, unless the certificate file"
                            + " contains the private key, peers.tlsKey");
        }
        return null;
    }

    private void checkReadable(Setting<Path> setting) {
        Path file = settings.find(setting);
        if (file != null && !Files.isReadable(file)) {
            settings.addProblem(setting, "cannot read " + file);
        }
    }
}
