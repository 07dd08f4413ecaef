package io.latchkey.client.internal.net;

import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.latchkey.client.internal.net.Network.Connection;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A TLS connection over another connection. Confined to the network thread. */
final class TlsConnection implements Connection {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Connection plain;
    private final SSLEngine engine;
    private final Consumer<String> failed;
    private final List<byte[]> early = new ArrayList<>();
    /** Received bytes that are not decrypted yet. Less than one record between reads. */
    private ByteBuffer encrypted = NOTHING;

    /** The engine's output in either direction, which is copied before any callback runs. */
    private ByteBuffer output = NOTHING;

    private @Nullable Consumer<Connection> connected;
    private @Nullable Consumer<byte[]> reader;
    private Consumer<String> broken = reason -> {};
    private boolean open = true;
    private boolean disconnected;

    private TlsConnection(Connection plain, SSLEngine engine, Consumer<Connection> connected, Consumer<String> failed) {
        this.plain = plain;
        this.engine = engine;
        this.connected = connected;
        this.failed = failed;
    }

    /** Performs the handshake, then calls exactly one of the callbacks. */
    static TlsConnection begin(
            Connection plain, SSLEngine engine, Consumer<Connection> connected, Consumer<String> failed) {
        TlsConnection begun = new TlsConnection(plain, engine, connected, failed);
        plain.listen(begun::onBytes, begun::onClosed);
        try {
            engine.beginHandshake();
            begun.advance();
        } catch (SSLException e) {
            begun.fail(describe(e));
        }
        return begun;
    }

    private void onBytes(byte[] bytes) {
        encrypted = encrypted.hasRemaining()
                ? ByteBuffer.allocate(encrypted.remaining() + bytes.length)
                        .put(encrypted)
                        .put(bytes)
                        .flip()
                : ByteBuffer.wrap(bytes);
        try {
            advance();
        } catch (SSLException e) {
            fail(describe(e));
        }
    }

    private void onClosed(String reason) {
        disconnected = true;
        fail(connected == null ? reason : reason + " before the TLS handshake; check that TLS is enabled on this port");
    }

    private void advance() throws SSLException {
        boolean moved = true;
        while (open && moved) {
            HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                    task.run();
                }
            } else if (status == HandshakeStatus.NEED_WRAP) {
                wrap(NOTHING);
            } else {
                moved = encrypted.hasRemaining() && unwrap();
            }
            notifyConnected();
        }
    }

    private void notifyConnected() {
        Consumer<Connection> callback = connected;
        boolean done = engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
        if (open && callback != null && done && engine.getSession().isValid()) {
            connected = null;
            callback.accept(this);
        }
    }

    /** Returns false if more data is needed. */
    private boolean unwrap() throws SSLException {
        SSLEngineResult result = engine.unwrap(encrypted, output.clear());
        if (result.getStatus() == Status.BUFFER_OVERFLOW) {
            growOutput();
            return true;
        }
        if (result.bytesProduced() > 0) {
            deliver(copyOutput());
        }
        if (result.getStatus() == Status.CLOSED) {
            fail("closed by the server");
        }
        return result.getStatus() == Status.OK && (result.bytesConsumed() > 0 || result.bytesProduced() > 0);
    }

    private void deliver(byte[] bytes) {
        if (reader == null) {
            early.add(bytes);
        } else if (open) {
            reader.accept(bytes);
        }
    }

    @Override
    public void listen(Consumer<byte[]> bytes, Consumer<String> whenBroken) {
        reader = bytes;
        broken = whenBroken;
        early.forEach(bytes);
        early.clear();
    }

    @Override
    public void write(byte[] bytes) {
        try {
            ByteBuffer from = ByteBuffer.wrap(bytes);
            while (open && from.hasRemaining()) {
                wrap(from);
            }
        } catch (SSLException e) {
            fail(describe(e));
        }
    }

    private void wrap(ByteBuffer from) throws SSLException {
        while (engine.wrap(from, output.clear()).getStatus() == Status.BUFFER_OVERFLOW) {
            growOutput();
        }
        if (output.position() > 0) {
            plain.write(copyOutput());
        }
    }

    private void growOutput() {
        output = ByteBuffer.allocate(
                Math.max(2 * output.capacity(), engine.getSession().getPacketBufferSize()));
    }

    private byte[] copyOutput() {
        return Arrays.copyOf(output.array(), output.position());
    }

    private void fail(String reason) {
        if (open) {
            boolean early = connected != null;
            close();
            (early ? failed : broken).accept(reason);
        }
    }

    private static String describe(SSLException e) {
        return "TLS handshake failed: " + TlsHandshakeDiagnostics.describe(e);
    }

    @Override
    public void close() {
        if (!open) {
            return;
        }
        try {
            if (!disconnected) {
                engine.closeOutbound();
                wrap(NOTHING);
            }
        } catch (SSLException e) {
            plain.close(); // Closing the socket notifies the peer.
        }
        open = false;
        plain.close();
    }

    @Override
    public String toString() {
        return plain.toString();
    }
}
