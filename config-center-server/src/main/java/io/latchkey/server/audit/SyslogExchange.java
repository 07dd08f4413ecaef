package io.latchkey.server.audit;

import io.latchkey.server.peer.PeerAddress;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;

/**
 * Sends one batch of syslog messages on a dedicated connection and confirms that the collector has read it.
 *
 * <p>The batch is followed by {@code close_notify} and a TCP half-close. A collector sees those only after reading every
 * message, and then closes its side (RFC 5425, section 4.4). A collector that dies with unread data resets the
 * connection, and one that hangs never closes it. Confined to the event loop.
 */
final class SyslogExchange {
    private static final int CONNECT_TIMEOUT_MS = 10_000;
    private static final int DELIVERY_TIMEOUT_MS = 30_000;
    /** Distinguishes a reply to the half-close from a collector that drops every connection right after accepting it. */
    private static final int HALF_CLOSE_DELAY_MS = 1_000;

    private final Promise<Void> delivered = Promise.promise();
    private boolean halfClosed;

    private SyslogExchange() {}

    static Future<Void> send(Vertx vertx, NetClientOptions options, PeerAddress address, Buffer messages) {
        NetClient client = vertx.createNetClient(options.setConnectTimeout(CONNECT_TIMEOUT_MS));
        return client.connect(address.port(), address.host())
                .compose(socket -> new SyslogExchange().run(vertx, socket, messages))
                .onComplete(done -> client.close());
    }

    private Future<Void> run(Vertx vertx, NetSocket socket, Buffer messages) {
        long timeout = vertx.setTimer(
                DELIVERY_TIMEOUT_MS,
                timer -> delivered.tryFail(
                        "the collector did not read the records within " + DELIVERY_TIMEOUT_MS / 1_000 + " s"));
        socket.exceptionHandler(delivered::tryFail);
        socket.closeHandler(closed -> {
            if (halfClosed) {
                delivered.tryComplete();
            } else {
                delivered.tryFail("the collector closed the connection early");
            }
        });
        socket.write(messages)
                .onFailure(delivered::tryFail)
                .onSuccess(written -> vertx.setTimer(HALF_CLOSE_DELAY_MS, timer -> halfClose(socket)));
        return delivered.future().onComplete(done -> vertx.cancelTimer(timeout));
    }

    /** Vert.x can only close both directions at once, so this uses the Netty channel. */
    @SuppressWarnings("FutureReturnValueIgnored") // A failed shutdown results in a reset or a timeout.
    private void halfClose(NetSocket socket) {
        if (delivered.future().isComplete()) {
            return;
        }
        Channel channel = ((NetSocketInternal) socket).channelHandlerContext().channel();
        channel.pipeline().get(SslHandler.class).closeOutbound().addListener(sent -> {
            if (sent.isSuccess()) {
                halfClosed = true;
                ((DuplexChannel) channel).shutdownOutput();
            } else {
                delivered.tryFail(sent.cause());
            }
        });
    }
}
