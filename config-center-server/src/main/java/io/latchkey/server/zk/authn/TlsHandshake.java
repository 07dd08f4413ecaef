package io.latchkey.server.zk.authn;

import io.latchkey.server.security.tls.HandshakeQueue;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.security.tls.TlsDetectionHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Performs the TLS handshake on a connection that has already been counted. Vert.x reports a connection only after the
 * handshake, so silent clients would otherwise escape the limits. Confined to the event loop.
 */
public final class TlsHandshake {
    private static final byte[] NO_HTTP = """
            HTTP/1.1 400 Bad Request\r
            Content-Type: text/plain\r
            Connection: close\r
            \r
            This port serves the ZooKeeper protocol over TLS. Send HTTP requests to http.port.
            """.getBytes(StandardCharsets.US_ASCII);

    private TlsHandshake() {}

    /**
     * Starts the handshake. The callbacks run on the event loop.
     *
     * @param timeoutMs the handshake timeout
     * @param done receives the client certificate, or null if there is none
     * @param failed receives the cause, after which the connection is closed
     */
    public static void begin(
            ChannelHandlerContext ctx,
            ServerTls tls,
            HandshakeQueue queue,
            int timeoutMs,
            Consumer<@Nullable ClientCertificate> done,
            Consumer<Throwable> failed) {
        SslHandler handler = tls.handler(task -> queue.execute(ctx.channel(), task));
        handler.setHandshakeTimeoutMillis(timeoutMs);
        TlsDetectionHandler first = new TlsDetectionHandler(true, (from, text) -> text ? NO_HTTP : new byte[0]);
        ctx.pipeline().addBefore(ctx.name(), "first-byte", first);
        ctx.pipeline().addBefore(ctx.name(), "tls", handler);
        ChannelHandler errors = new CloseOnError();
        ctx.pipeline().addBefore(ctx.name(), "handshake-errors", errors);
        var unused = handler.handshakeFuture().addListener(agreed -> {
            SSLSession session = handler.engine().getSession();
            String revoked = agreed.isSuccess() ? tls.revocationReason(session) : null;
            if (agreed.isSuccess() && revoked == null) {
                ctx.pipeline().remove(errors);
                done.accept(certificate(tls, session));
                tls.closeWhenRevoked(ctx.channel());
            } else {
                String reason = first.hasRejected() ? "the client does not use TLS" : revoked;
                failed.accept(reason == null ? agreed.cause() : new SSLHandshakeException(reason));
                ctx.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
            }
        });
    }

    /** Returns null if the client presented no certificate. */
    private static @Nullable ClientCertificate certificate(ServerTls tls, SSLSession session) {
        X509Certificate shown = ServerTls.clientCertificate(session);
        return shown == null
                ? null
                : new ClientCertificate(
                        shown.getSubjectX500Principal().getName(X500Principal.RFC2253), tls.namesOf(session));
    }

    /** Keeps errors from Vert.x, which would log each one without a rate limit. The handshake reports the cause. */
    private static final class CloseOnError extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            var unused = ctx.close();
        }
    }
}
