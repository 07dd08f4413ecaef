package io.latchkey.cli.init;

import io.latchkey.cli.support.Json;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings file of one server. Its paths are absolute, because a server resolves others against its working
 * directory.
 *
 * @param servers the entries of {@code peers.servers}
 * @param home the directory with the server's files and data, or null for those of the systemd service
 * @param bootstrap whether the server has the first administrator's password
 */
record ServerSettings(
        int id,
        Host host,
        String cluster,
        SortedMap<Integer, String> servers,
        @Nullable String home,
        boolean bootstrap) {
    static final String SERVICE_DIRECTORY = "/etc/latchkey";

    String yaml() {
        String address =
                host.name().isLoopback() ? host.name().text() : host.name().isIpv6() ? "::" : "0.0.0.0";
        String certificate = path(SERVICE_DIRECTORY, ClusterDirectory.CERTIFICATE);
        String key = path(SERVICE_DIRECTORY, ClusterDirectory.KEY);
        String entries = servers.entrySet().stream()
                .map(server -> "    " + server.getKey() + ": " + scalar(server.getValue()))
                .collect(Collectors.joining("\n"));
        return """
                # Settings of the server on %s. 'latchkey config --config FILE --effective' also prints the defaults.
                id: %s
                data:
                  dir: %s
                peers:
                  cluster: %s
                  servers:
                %s
                  address: %s
                  tlsCertificate: %s
                  tlsKey: %s
                  tlsCa: %s
                client:
                  address: %s
                  port: none
                  tlsPort: %s
                http:
                  address: %s
                  port: %s
                  tlsCertificate: %s
                  tlsKey: %s
                  auditFile: %s
                """.formatted(
                                host.name(),
                                id,
                                path("/var/lib/latchkey", "data"),
                                scalar(cluster),
                                entries,
                                scalar(address),
                                certificate,
                                key,
                                path(SERVICE_DIRECTORY, ClusterDirectory.CA_CERTIFICATE),
                                scalar(address),
                                host.clientPort(),
                                scalar(address),
                                host.httpPort(),
                                certificate,
                                key,
                                path("/var/log/latchkey", "audit.json"))
                + (bootstrap
                        ? "bootstrap:\n  adminPasswordFile: " + path(SERVICE_DIRECTORY, ClusterDirectory.PASSWORD)
                                + "\n"
                        : "");
    }

    private String path(String serviceDirectory, String name) {
        return scalar((home == null ? serviceDirectory : home) + "/" + name);
    }

    /** A JSON string is also a YAML string. */
    private static String scalar(String text) {
        return text.matches("[\\w/][\\w/.-]*(:\\d+)?") ? text : Json.tree(text).toString();
    }
}
