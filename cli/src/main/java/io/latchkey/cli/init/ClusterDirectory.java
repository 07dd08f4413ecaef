package io.latchkey.cli.init;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.cli.init.CertificateAuthority.Identity;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.SecretFile;
import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operator's directory with a cluster's CA, the first administrator's password and one subdirectory per host. The
 * hosts' files are the only record of the cluster, so a directory that was assembled by hand works too.
 *
 * @param extraNames further names for every certificate that is issued
 * @param installDirectory the location of a host's directory on that host, or null for the default
 */
record ClusterDirectory(
        Path path, List<HostName> extraNames, @Nullable String installDirectory) {
    static final String CA_CERTIFICATE = "ca.crt";
    static final String CA_KEY = "ca.key";
    static final String PASSWORD = "admin.password";
    static final String SETTINGS = "latchkey.yaml";
    static final String CERTIFICATE = "server.crt";
    static final String KEY = "server.key";

    /** Every cluster can have the same name, because its CA already excludes the servers of others. */
    private static final String CLUSTER_NAME = "latchkey";

    private static final int ID_MAX = 254;
    private static final int PASSWORD_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** For the commands that an operator runs on a server. */
    private static final List<HostName> LOOPBACK_NAMES =
            Stream.of("localhost", "127.0.0.1", "::1").map(HostName::parse).toList();

    /** A server whose directory was written. */
    record Server(int id, Host host, Path directory) {}

    /** A directory with a new certificate. */
    record Renewal(Path directory, Instant expires) {}

    /** The settings that all servers share. */
    private record Peers(String cluster, SortedMap<Integer, MemberSpec> servers) {}

    /** Writes a password and the directories of the first servers, and a CA unless the operator has supplied one. */
    List<Server> create(List<Host> hosts) throws IOException, GeneralSecurityException {
        boolean ownCa = hasOnly(CA_CERTIFICATE, CA_KEY);
        if (!ownCa && !hasOnly() && Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    path + " already exists; pass --dir with a directory that is new, empty, or has only your own "
                            + CA_CERTIFICATE + " and " + CA_KEY + ". For an existing cluster, pass --add or --renew");
        }
        NewFiles files = new NewFiles(path);
        CertificateAuthority authority = ownCa ? authority() : CertificateAuthority.create();
        String trusted = ownCa ? trustedPem() : authority.identity().certificatePem();
        if (!ownCa) {
            files.add(CA_CERTIFICATE, trusted);
            files.addSecret(CA_KEY, authority.identity().keyPem());
        }
        byte[] secret = new byte[PASSWORD_BYTES];
        RANDOM.nextBytes(secret);
        String password = HexFormat.of().formatHex(secret);
        files.addSecret(PASSWORD, password + "\n");
        return writeServers(files, hosts, new Peers(CLUSTER_NAME, new TreeMap<>()), authority, trusted, password);
    }

    private boolean hasOnly(String... names) throws IOException {
        return Files.isDirectory(path)
                && NewFiles.children(path)
                        .equals(Stream.of(names).map(path::resolve).toList());
    }

    /** Writes the directories of servers that join the cluster. They get IDs that no server has had. */
    List<Server> add(List<Host> hosts) throws IOException, GeneralSecurityException {
        CertificateAuthority authority = authority();
        // A joining server receives its users from the leader, so the operator may have moved the password away.
        Path passwordFile = path.resolve(PASSWORD);
        String password = Files.exists(passwordFile) ? SecretFile.read(passwordFile, "the password") : null;
        String trusted = trustedPem();
        return writeServers(new NewFiles(path), hosts, peers(), authority, trusted, password);
    }

    /** Writes new keys and certificates, for the names in the hosts' previous certificates. */
    List<Renewal> renew(List<String> hosts) throws IOException, GeneralSecurityException {
        CertificateAuthority authority = authority();
        int number = 1;
        while (Files.exists(renewal(number))) {
            number++;
        }
        NewFiles files = new NewFiles(renewal(number));
        List<Renewal> renewals = new ArrayList<>();
        for (String name : hosts.stream().map(this::directoryOf).distinct().toList()) {
            Identity identity = issue(files, name, authority, namesIn(latestCertificate(name, number - 1)));
            renewals.add(new Renewal(renewal(number).resolve(name), identity.expires()));
        }
        files.write();
        return renewals;
    }

    private List<Server> writeServers(
            NewFiles files,
            List<Host> hosts,
            Peers peers,
            CertificateAuthority authority,
            String trusted,
            @Nullable String password)
            throws IOException, GeneralSecurityException {
        checkAddresses(hosts, peers.servers());
        SortedMap<Integer, String> entries = new TreeMap<>();
        peers.servers().forEach((id, member) -> entries.put(id, entry(member)));
        List<Server> servers = new ArrayList<>();
        for (Host host : hosts) {
            int id = entries.isEmpty() ? 1 : entries.lastKey() + 1;
            if (id > ID_MAX) {
                throw new CliException(ExitCode.USAGE, "server IDs must not exceed " + ID_MAX);
            }
            entries.put(id, host.name().withPort(host.peerPort()));
            servers.add(new Server(id, host, path.resolve(host.directoryName())));
        }
        for (Server server : servers) {
            String name = server.host().directoryName();
            ServerSettings settings = new ServerSettings(
                    server.id(), server.host(), peers.cluster(), entries, home(server), password != null);
            files.add(name + "/" + SETTINGS, settings.yaml());
            files.add(name + "/" + CA_CERTIFICATE, trusted);
            if (password != null) {
                files.addSecret(name + "/" + PASSWORD, password + "\n");
            }
            issue(files, name, authority, List.of(server.host().name()));
        }
        files.write();
        return servers;
    }

    /** Omits the election port, which exists only for ZooKeeper's syntax. */
    private static String entry(MemberSpec member) {
        return member.peers() + member.toString().replaceFirst("^\\S+", "");
    }

    /** Returns where the server finds its files, or null for the service's directories. A local server runs in place. */
    @Nullable
    String home(Server server) {
        return installDirectory == null && server.host().name().isLoopback()
                ? server.directory().toAbsolutePath().normalize().toString()
                : installDirectory;
    }

    private Identity issue(NewFiles files, String directory, CertificateAuthority authority, List<HostName> own)
            throws IOException, GeneralSecurityException {
        Set<HostName> names = new LinkedHashSet<>(own);
        names.addAll(extraNames);
        names.addAll(LOOPBACK_NAMES);
        Identity identity = authority.issue(names);
        files.add(directory + "/" + CERTIFICATE, identity.certificatePem() + authority.chainPem());
        files.addSecret(directory + "/" + KEY, identity.keyPem());
        return identity;
    }

    private static void checkAddresses(List<Host> hosts, SortedMap<Integer, MemberSpec> existing) {
        Set<String> taken = new HashSet<>();
        Set<Boolean> loopback = new HashSet<>();
        existing.forEach((id, member) -> {
            loopback.add(new HostName(member.peers().host(), false).isLoopback());
            String address = member.peers().toString();
            if (hosts.stream().flatMap(Host::addresses).anyMatch(address::equals)) {
                throw new CliException(
                        ExitCode.CONFLICT,
                        address + " is already server " + id + "; for a new certificate, pass --renew instead");
            }
        });
        for (Host host : hosts) {
            loopback.add(host.name().isLoopback());
            for (String address : host.addresses().toList()) {
                if (!taken.add(address)) {
                    throw new CliException(
                            ExitCode.USAGE,
                            address + " is used twice; list each host once, or give each server its own ports, as in "
                                    + host.name().withPort(2889) + ":2282:8081");
                }
            }
        }
        if (loopback.size() > 1) {
            throw new CliException(
                    ExitCode.USAGE,
                    "other hosts cannot reach a server on loopback; all hosts must be loopback addresses, or none");
        }
    }

    private CertificateAuthority authority() throws IOException, GeneralSecurityException {
        if (!Files.exists(path.resolve(CA_KEY))) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    path.resolve(CA_KEY) + " does not exist; pass --dir with the directory that has the cluster's "
                            + CA_CERTIFICATE + " and " + CA_KEY);
        }
        return CertificateAuthority.read(path.resolve(CA_CERTIFICATE), path.resolve(CA_KEY));
    }

    /** Merges the hosts' server lists. A former member does no harm, but a list without a current one would. */
    private Peers peers() throws IOException {
        SortedMap<Integer, MemberSpec> servers = new TreeMap<>();
        Set<String> clusters = new HashSet<>();
        for (Path host : NewFiles.children(path)) {
            Path file = host.resolve(SETTINGS);
            if (Files.exists(file)) {
                try {
                    ResolvedSettings settings = SettingsLoader.load(file, Map.of(), Map.of());
                    servers.putAll(Objects.requireNonNullElse(settings.find(Settings.PEERS_SERVERS), Map.of()));
                    clusters.add(Objects.requireNonNullElse(settings.find(Settings.PEERS_CLUSTER), ""));
                } catch (ConfigException e) {
                    throw new CliException("invalid settings in " + host + ": " + e.getMessage());
                }
            }
        }
        if (servers.isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "cannot determine the cluster's servers; copy the settings of a running server to "
                            + path.resolve("HOST").resolve(SETTINGS));
        }
        if (clusters.size() > 1 || clusters.contains("")) {
            throw new CliException("the settings of all hosts in " + path + " must have the same peers.cluster");
        }
        return new Peers(clusters.iterator().next(), servers);
    }

    /** @param host a host as it was added, or the name of its directory */
    private String directoryOf(String host) {
        String name = host.matches("\\w[\\w.-]*") && Files.isDirectory(path.resolve(host))
                ? host
                : Host.parse(host).directoryName();
        Path certificate = path.resolve(name).resolve(CERTIFICATE);
        if (!Files.exists(certificate)) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    certificate
                            + " does not exist; copy the server's certificate there, or pass --add for a new server");
        }
        return name;
    }

    /** The underscore distinguishes it from a host. */
    private Path renewal(int number) {
        return path.resolve("renewal_" + number);
    }

    private Path latestCertificate(String host, int renewals) {
        for (int number = renewals; number > 0; number--) {
            Path file = renewal(number).resolve(host).resolve(CERTIFICATE);
            if (Files.exists(file)) {
                return file;
            }
        }
        return path.resolve(host).resolve(CERTIFICATE);
    }

    /** Returns only the certificates in the CA file. An operator's own file may also hold the key, which no host gets. */
    private String trustedPem() throws IOException, GeneralSecurityException {
        StringBuilder pem = new StringBuilder();
        for (X509Certificate certificate : certificatesIn(path.resolve(CA_CERTIFICATE))) {
            pem.append(CertificateAuthority.pem(certificate));
        }
        return pem.toString();
    }

    private static List<X509Certificate> certificatesIn(Path file) throws IOException, GeneralSecurityException {
        KeyStoreSource source = new KeyStoreSource(file);
        KeyStore store = source.trustStore(source.contents());
        List<X509Certificate> certificates = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            certificates.add((X509Certificate) store.getCertificate(alias));
        }
        return certificates;
    }

    private static List<HostName> namesIn(Path file) throws IOException, GeneralSecurityException {
        List<HostName> names = new ArrayList<>();
        for (X509Certificate certificate : certificatesIn(file)) {
            Collection<List<?>> entries = certificate.getSubjectAlternativeNames();
            if (entries != null && certificate.getBasicConstraints() < 0) {
                entries.forEach(entry -> names.add(HostName.parse(entry.get(1).toString())));
            }
        }
        if (names.isEmpty()) {
            throw new CliException(file + " must contain a server's certificate, but names no host");
        }
        return names;
    }
}
