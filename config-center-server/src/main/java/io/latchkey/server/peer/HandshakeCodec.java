package io.latchkey.server.peer;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes handshake messages as a magic number, a kind and the record's fields in order, with big-endian numbers. Every
 * length is checked before allocation, and trailing bytes are rejected. The magic number, the kinds and the position of
 * the versions never change; the rest of a hello uses the format of the oldest version that it offers.
 */
final class HandshakeCodec {
    /** Larger than any handshake message, and too small for an unauthenticated peer to abuse. */
    static final int MESSAGE_BYTES_MAX = 512;

    private static final int MAGIC = 0x4c4b5052;
    private static final byte HELLO = 1;
    private static final byte WELCOME = 2;
    private static final byte REFUSED = 3;
    private static final byte READY = 4;

    private HandshakeCodec() {}

    static byte[] encode(HandshakeMessage message) {
        ByteBuffer out = ByteBuffer.allocate(MESSAGE_BYTES_MAX).putInt(MAGIC);
        switch (message) {
            case HandshakeMessage.Hello hello -> {
                putVersions(out.put(HELLO), hello.versions());
                out.putInt(hello.from()).putInt(hello.to());
                out.put((byte) (hello.secret() ? 1 : 0)).put(hello.nonce());
                byte[] cluster = hello.cluster().getBytes(StandardCharsets.US_ASCII);
                out.put((byte) cluster.length).put(cluster);
            }
            case HandshakeMessage.Welcome welcome -> {
                out.put(WELCOME).putShort((short) welcome.version());
                out.putInt(welcome.from()).putInt(welcome.to()).put(welcome.nonce());
                putProof(out, welcome.proof());
            }
            case HandshakeMessage.Rejected refused ->
                putVersions(out.put(REFUSED).put((byte) refused.reason().code), refused.versions());
            case HandshakeMessage.Ready ready -> putProof(out.put(READY), ready.proof());
        }
        byte[] bytes = new byte[out.position()];
        out.flip().get(bytes);
        return bytes;
    }

    static HandshakeMessage decode(byte[] bytes) throws ProtocolException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            if (in.getInt() != MAGIC) {
                throw new ProtocolException("the peer is not a Latchkey server");
            }
            HandshakeMessage message = decodeBody(in);
            if (in.hasRemaining()) {
                throw new ProtocolException("the handshake message is too long");
            }
            return message;
        } catch (BufferUnderflowException e) {
            throw new ProtocolException("the handshake message is truncated");
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("invalid handshake message: " + e.getMessage());
        }
    }

    private static HandshakeMessage decodeBody(ByteBuffer in) throws ProtocolException {
        byte kind = in.get();
        switch (kind) {
            case HELLO:
                return hello(in);
            case WELCOME:
                return new HandshakeMessage.Welcome(in.getShort(), in.getInt(), in.getInt(), nonce(in), proof(in));
            case REFUSED:
                return new HandshakeMessage.Rejected(RejectReason.of(in.get()), versions(in));
            case READY:
                return new HandshakeMessage.Ready(proof(in));
            default:
                throw new ProtocolException("unknown handshake message type " + kind);
        }
    }

    /** If no offered version is supported, nothing after the version numbers is read, because its format is unknown. */
    private static HandshakeMessage hello(ByteBuffer in) throws ProtocolException {
        ProtocolVersions versions = versions(in);
        if (versions.newestInCommonWith(ProtocolVersions.SUPPORTED) == 0) {
            in.position(in.limit());
            return new HandshakeMessage.Hello(versions, 0, 0, false, new byte[0], "");
        }
        return new HandshakeMessage.Hello(versions, in.getInt(), in.getInt(), flag(in), nonce(in), cluster(in));
    }

    private static void putVersions(ByteBuffer out, ProtocolVersions versions) {
        out.putShort((short) versions.min()).putShort((short) versions.max());
    }

    /** Version 1 offered no range and has a zero where the newest version is. */
    private static ProtocolVersions versions(ByteBuffer in) {
        int min = in.getShort();
        int max = in.getShort();
        return new ProtocolVersions(min, max == 0 ? min : max);
    }

    private static boolean flag(ByteBuffer in) throws ProtocolException {
        byte flag = in.get();
        if (flag != 0 && flag != 1) {
            throw new ProtocolException("flag must be 0 or 1, but is " + flag);
        }
        return flag == 1;
    }

    private static byte[] nonce(ByteBuffer in) {
        byte[] nonce = new byte[HandshakeMessage.NONCE_BYTES];
        in.get(nonce);
        return nonce;
    }

    private static void putProof(ByteBuffer out, byte[] proof) {
        out.put((byte) proof.length).put(proof);
    }

    private static byte[] proof(ByteBuffer in) throws ProtocolException {
        int length = in.get();
        if (length != 0 && length != PeerSecret.PROOF_BYTES) {
            throw new ProtocolException("invalid proof length " + length);
        }
        byte[] proof = new byte[length];
        in.get(proof);
        return proof;
    }

    /** Cluster names are logged, so only valid name characters are accepted. */
    private static String cluster(ByteBuffer in) {
        byte[] name = new byte[in.get() & 0xff];
        in.get(name);
        return new PeerCredentials(new String(name, StandardCharsets.ISO_8859_1), null, null, false).cluster();
    }
}
