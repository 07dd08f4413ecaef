package io.latchkey.server.peer;

import java.util.Arrays;
import java.util.List;

/**
 * A member's stored address, in ZooKeeper's format: {@code host:peerPort:electionPort[;[clientHost:]clientPort]}.
 * Latchkey uses a single peer port. The election port exists only because ZooKeeper clients cannot parse an entry
 * without one.
 *
 * @param clients the client address, {@code port} or {@code host:port}, or empty if unknown
 */
public record MemberAddress(PeerAddress peers, int electionPort, String clients) {
    private static final String FORM = "must be host:port, or host:peerPort:electionPort;[clientHost:]clientPort";
    private static final int PORT_MAX = 65_535;
    /** The offset from the peer port to the election port in ZooKeeper's documented examples. */
    private static final int ELECTION_PORT_OFFSET = 1_000;

    public MemberAddress {
        checkPort(electionPort);
        if (!clients.isEmpty()) {
            checkClients(clients);
        }
    }

    private static void checkClients(String clients) {
        List<String> fields = fields(clients);
        boolean host = fields.size() == 2 && fields.get(0).matches("[!-~]{1,253}");
        if (fields.size() != 1 && !host) {
            throw new IllegalArgumentException("the client address must be [host:]port, but is \"" + clients + "\"");
        }
        checkPort(port(fields.getLast()));
    }

    private static void checkPort(int port) {
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException("port " + port + " must be between 1 and " + PORT_MAX);
        }
    }

    /** Creates an address with a placeholder election port. */
    public static MemberAddress of(PeerAddress peers, String clients) {
        int port = peers.port();
        return new MemberAddress(
                peers,
                port + ELECTION_PORT_OFFSET <= PORT_MAX ? port + ELECTION_PORT_OFFSET : port - ELECTION_PORT_OFFSET,
                clients);
    }

    /**
     * @param text {@code host:port} or the full format
     * @throws IllegalArgumentException with a message that describes the syntax
     */
    public static MemberAddress parse(String text) {
        int semicolon = text.indexOf(';');
        List<String> fields = fields(semicolon < 0 ? text : text.substring(0, semicolon));
        String clients = semicolon < 0 ? "" : text.substring(semicolon + 1).strip();
        if (fields.size() < 2 || fields.size() > 3 || (semicolon >= 0 && clients.isEmpty())) {
            throw new IllegalArgumentException(FORM);
        }
        PeerAddress peers = new PeerAddress(fields.get(0), port(fields.get(1)));
        return fields.size() == 2 ? of(peers, clients) : new MemberAddress(peers, port(fields.get(2)), clients);
    }

    /** Returns the host of the client address, or an empty string. */
    public String clientHost() {
        List<String> fields = fields(clients);
        return fields.size() == 2 ? fields.get(0) : "";
    }

    /** Returns the port of the client address, or an empty string. */
    public String clientPort() {
        return clients.isEmpty() ? "" : fields(clients).getLast();
    }

    /** Splits at the colons outside the brackets of an IPv6 address, and removes the brackets. */
    public static List<String> fields(String text) {
        return Arrays.stream(text.split(":(?![^\\[]*\\])", -1))
                .map(field -> PeerAddress.withoutBrackets(field.strip()))
                .toList();
    }

    private static int port(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("invalid port \"" + text + "\"; an address " + FORM, e);
        }
    }

    @Override
    public String toString() {
        return peers + ":" + electionPort + (clients.isEmpty() ? "" : ";" + clients);
    }
}
