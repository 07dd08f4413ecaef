package io.latchkey.server.peer;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Derives one handshake's proofs, one per side, and keys, one per direction, from the shared secret. Each is the
 * HMAC-SHA256 of a label and both sides' first messages with their fresh nonces, which prevents replay in a later
 * handshake, in the other direction or to another server. The messages include the versions, which prevents a downgrade.
 */
final class PeerSecret {
    static final int PROOF_BYTES = 32;
    static final byte[] NO_PROOF = {};

    private final byte @Nullable [] secret;
    private final byte[] hello;
    private final byte[] welcome;

    /**
     * @param secret null for none, which disables authentication and frame MACs
     * @param hello the dialer's message as sent
     * @param welcome the acceptor's message, whose proof is excluded
     */
    PeerSecret(@Nullable String secret, HandshakeMessage.Hello hello, HandshakeMessage.Welcome welcome) {
        this.secret = secret == null ? null : secret.getBytes(StandardCharsets.UTF_8);
        this.hello = HandshakeCodec.encode(hello);
        this.welcome = HandshakeCodec.encode(welcome.withProof(NO_PROOF));
    }

    byte[] acceptorProof() {
        return proof("latchkey peer acceptor");
    }

    byte[] dialerProof() {
        return proof("latchkey peer dialer");
    }

    FrameMac fromAcceptor() {
        return seal("latchkey peer frames from acceptor");
    }

    FrameMac fromDialer() {
        return seal("latchkey peer frames from dialer");
    }

    /** Compares in constant time. */
    static boolean constantTimeEquals(byte[] expected, byte[] given) {
        return MessageDigest.isEqual(expected, given);
    }

    private byte[] proof(String label) {
        return secret == null ? NO_PROOF : derive(secret, label);
    }

    private FrameMac seal(String label) {
        return secret == null ? FrameMac.none() : FrameMac.with(derive(secret, label));
    }

    private byte[] derive(byte[] key, String label) {
        Mac mac = hmac(key);
        mac.update(label.getBytes(StandardCharsets.US_ASCII));
        mac.update((byte) 0);
        mac.update(hello);
        mac.update(welcome);
        return mac.doFinal();
    }

    private static Mac hmac(byte[] key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available", e);
        }
    }
}
