package io.latchkey.cli.init;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The name and the ports of one server. */
record Host(HostName name, int peerPort, int clientPort, int httpPort) {
    private static final String FORM = "HOST or HOST:PEER_PORT:CLIENT_PORT:HTTP_PORT";
    private static final int PEER_PORT = 2888;
    private static final int CLIENT_PORT = 2281;
    private static final int HTTP_PORT = 8080;
    private static final int PORT_MAX = 65_535;
    private static final Pattern WITH_PORTS = Pattern.compile("(\\[.*]|[^:]+):(\\d{1,5}):(\\d{1,5}):(\\d{1,5})");
    private static final Pattern WITH_SUFFIX = Pattern.compile("(?i)(\\[.*]|[^:]*[^:0-9a-f][^:]*):.*|[^:]*:[^:]*");

    static Host parse(String text) {
        Matcher parts = WITH_PORTS.matcher(text);
        if (parts.matches()) {
            Host host = new Host(
                    HostName.parse(parts.group(1)),
                    Integer.parseInt(parts.group(2)),
                    Integer.parseInt(parts.group(3)),
                    Integer.parseInt(parts.group(4)));
            if (host.ports().stream().anyMatch(port -> port < 1 || port > PORT_MAX)) {
                throw new CliException(
                        ExitCode.USAGE, "invalid host '" + text + "': a port must be between 1 and " + PORT_MAX);
            }
            return host;
        }
        if (WITH_SUFFIX.matcher(text).matches()) {
            throw new CliException(ExitCode.USAGE, "invalid host '" + text + "': it must have the form " + FORM);
        }
        return new Host(HostName.parse(text), PEER_PORT, CLIENT_PORT, HTTP_PORT);
    }

    List<Integer> ports() {
        return List.of(peerPort, clientPort, httpPort);
    }

    /** Returns the addresses that no other server may use. */
    Stream<String> addresses() {
        return ports().stream().map(name::withPort);
    }

    /** Has no colons, which Windows forbids and scp reads as a host. */
    String directoryName() {
        return name.text().replace(':', '_') + (peerPort == PEER_PORT ? "" : "_" + peerPort);
    }

    String url() {
        return "https://" + name.withPort(httpPort);
    }
}
