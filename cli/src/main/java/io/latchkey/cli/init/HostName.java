package io.latchkey.cli.init;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.peer.PeerAddress;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A DNS name or an IP address that clients can verify in a certificate.
 *
 * @param text the canonical form, so that two spellings of one host are equal; without brackets
 */
record HostName(String text, boolean isAddress) {
    private static final int CHARS_MAX = 253;

    /** The last label starts with a letter, because URL parsers read other names as addresses or reject them. */
    private static final Pattern DNS_NAME =
            Pattern.compile("([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)*[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

    /** Excludes leading zeros, which some clients read as octal. */
    private static final Pattern IPV4 = Pattern.compile("((0|[1-9]\\d{0,2})\\.){3}(0|[1-9]\\d{0,2})");

    static HostName parse(String given) {
        String text = PeerAddress.withoutBrackets(given).toLowerCase(Locale.ROOT);
        if (text.length() <= CHARS_MAX && DNS_NAME.matcher(text).matches()) {
            return new HostName(text, false);
        }
        boolean ipv4 = IPV4.matcher(text).matches() && NetUtil.isValidIpV4Address(text);
        if (!ipv4 && (text.contains("%") || text.contains("[") || !NetUtil.isValidIpV6Address(text))) {
            throw invalid(given, "it must be an IP address, or a DNS name of letters, digits, hyphens and dots");
        }
        InetAddress address = InetAddress.ofLiteral(text);
        if (address.isAnyLocalAddress() || address.isMulticastAddress()) {
            throw invalid(given, "it must be an address that clients can connect to");
        }
        return new HostName(NetUtil.toAddressString(address), true);
    }

    private static CliException invalid(String given, String rule) {
        return new CliException(ExitCode.USAGE, "invalid host '" + given + "': " + rule);
    }

    boolean isLoopback() {
        return PeerAddress.isLoopback(text);
    }

    boolean isIpv6() {
        return text.contains(":");
    }

    String withPort(int port) {
        return PeerAddress.format(text, port);
    }

    @Override
    public String toString() {
        return text;
    }
}
