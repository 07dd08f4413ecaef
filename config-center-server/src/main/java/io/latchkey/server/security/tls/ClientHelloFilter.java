package io.latchkey.server.security.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Recognizes the clients that BoringSSL is certain to serve: those that offer a mainstream cipher suite, group and
 * signature algorithm for the server's key. The lists need not be complete, because the JDK serves all other clients.
 */
final class ClientHelloFilter {
    private static final Map<String, Integer> SUITES = Map.of(
            "TLS_AES_128_GCM_SHA256", 0x1301,
            "TLS_AES_256_GCM_SHA384", 0x1302,
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", 0xc02b,
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", 0xc02c,
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", 0xc02f,
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384", 0xc030);

    /** P-256, P-384 and X25519. */
    private static final Set<Integer> GROUPS = Set.of(0x17, 0x18, 0x1d);
    /** PKCS #1 and PSS with SHA-256. */
    private static final Set<Integer> RSA_SIGNATURES = Set.of(0x0401, 0x0804);
    /** With SHA-256 and SHA-384. */
    private static final Set<Integer> ECDSA_SIGNATURES = Set.of(0x0403, 0x0503);

    /** The message type and length, the protocol version and the random value. */
    private static final int PREFIX_BYTES = 1 + 3 + 2 + 32;

    private static final int SUPPORTED_GROUPS = 10;
    private static final int SIGNATURE_ALGORITHMS = 13;

    private final Set<Integer> suites;
    private final Set<Integer> signatures;

    /** @param rsa whether the server's key is RSA rather than ECDSA */
    ClientHelloFilter(List<String> enabledSuites, boolean rsa) {
        this.suites = SUITES.entrySet().stream()
                .filter(suite -> enabledSuites.contains(suite.getKey()))
                .filter(suite -> !suite.getKey().contains(rsa ? "_ECDSA_" : "_RSA_"))
                .map(Map.Entry::getValue)
                .collect(Collectors.toUnmodifiableSet());
        this.signatures = rsa ? RSA_SIGNATURES : ECDSA_SIGNATURES;
    }

    /** Consumes the content of a connection's first TLS record. Returns false unless it is a complete ClientHello. */
    boolean suitsBoringSsl(ByteBuf hello) {
        try {
            hello.skipBytes(PREFIX_BYTES);
            hello.skipBytes(hello.readUnsignedByte()); // The session ID.
            ByteBuf offeredSuites = vector(hello);
            hello.skipBytes(hello.readUnsignedByte()); // The compression methods.
            ByteBuf offeredGroups = Unpooled.EMPTY_BUFFER;
            ByteBuf offeredSignatures = Unpooled.EMPTY_BUFFER;
            ByteBuf extensions = vector(hello);
            while (extensions.isReadable()) {
                int type = extensions.readUnsignedShort();
                ByteBuf content = vector(extensions);
                if (type == SUPPORTED_GROUPS) {
                    offeredGroups = vector(content);
                } else if (type == SIGNATURE_ALGORITHMS) {
                    offeredSignatures = vector(content);
                }
            }
            return containsAny(offeredSuites, suites)
                    && containsAny(offeredGroups, GROUPS)
                    && containsAny(offeredSignatures, signatures);
        } catch (IndexOutOfBoundsException e) {
            return false; // The JDK reassembles a fragmented message, and reports a malformed one.
        }
    }

    private static ByteBuf vector(ByteBuf in) {
        return in.readSlice(in.readUnsignedShort());
    }

    private static boolean containsAny(ByteBuf offered, Set<Integer> codes) {
        while (offered.isReadable()) {
            if (codes.contains(offered.readUnsignedShort())) {
                return true;
            }
        }
        return false;
    }
}
