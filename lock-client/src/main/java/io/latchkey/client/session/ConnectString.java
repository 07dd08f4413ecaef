package io.latchkey.client.session;

import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.List;

/**
 * The server addresses of a cluster: {@code host:port[,host:port...][/chroot]}. The default port is 2181, and IPv6
 * addresses must be enclosed in brackets.
 *
 * @param hosts at least one server, in the given order
 * @param chroot the root path of all operations, such as {@code /app}, or the empty string
 */
public record ConnectString(List<HostPort> hosts, String chroot) {

    /** The default ZooKeeper client port. */
    public static final int DEFAULT_PORT = 2181;

    /** The address of one server. */
    public record HostPort(String host, int port) {
        @Override
        public String toString() {
            return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
        }
    }

    public ConnectString {
        hosts = List.copyOf(hosts);
    }

    /**
     * Parses a connect string.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static ConnectString parse(String text) {
        if (text.contains("://")) {
            throw new IllegalArgumentException("connect string '" + text
                    + "' must be host:port[,host:port], not a URL; use the client port, usually " + DEFAULT_PORT);
        }
        int slash = text.indexOf('/');
        String servers = slash < 0 ? text : text.substring(0, slash);
        String chroot = slash < 0 ? "" : text.substring(slash);
        if (chroot.equals("/")) {
            chroot = "";
        }
        if (!chroot.isEmpty()) {
            ZPath.require(chroot);
        }
        List<HostPort> hosts = new ArrayList<>();
        for (String server : servers.split(",", -1)) {
            hosts.add(parseServer(server.strip(), text));
        }
        return new ConnectString(hosts, chroot);
    }

    private static HostPort parseServer(String server, String text) {
        if (server.isEmpty()) {
            throw new IllegalArgumentException(
                    "connect string '" + text + "' contains an empty server; it must be host:port[,host:port]");
        }
        String host = server;
        String port = "";
        if (server.startsWith("[")) {
            int end = server.indexOf(']');
            if (end < 0 || (end + 1 < server.length() && server.charAt(end + 1) != ':')) {
                throw new IllegalArgumentException(
                        "connect string '" + text + "': " + server + " must have the form [address]:port");
            }
            host = server.substring(1, end);
            port = end + 1 < server.length() ? server.substring(end + 2) : "";
        } else if (server.indexOf(':') >= 0) {
            host = server.substring(0, server.indexOf(':'));
            port = server.substring(server.indexOf(':') + 1);
        }
        if (host.isBlank()) {
            throw new IllegalArgumentException("connect string '" + text + "': missing host in '" + server + "'");
        }
        boolean bare = server.equals(host) || server.endsWith("]");
        return new HostPort(host, bare ? DEFAULT_PORT : parsePort(port, text));
    }

    private static int parsePort(String port, String text) {
        try {
            int number = Integer.parseInt(port);
            if (number >= 1 && number <= 65535) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("connect string '" + text + "': invalid port '" + port + "'", e);
        }
        throw new IllegalArgumentException(
                "connect string '" + text + "': port " + port + " must be between 1 and 65535");
    }

    /** Returns the server addresses as text, for messages. */
    public String servers() {
        return String.join(",", hosts.stream().map(HostPort::toString).toList());
    }
}
