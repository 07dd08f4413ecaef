package io.latchkey.server.http.support;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.vertx.core.http.impl.http2.codec.Http1xUpgradeToH2CHandler;
import io.vertx.core.http.impl.tcp.Http1xOrH2CHandler;

/**
 * Ignores {@code Upgrade: h2c}, so that the request is answered with HTTP/1.1. RFC 9113 deprecates this upgrade. Java's
 * client requests it by default, and can misread a long response to it. The Vert.x option that disables the upgrade also
 * disables HTTP/2 with prior knowledge.
 *
 * <p>Vert.x builds the pipeline while the first bytes pass through it, so the filter moves along with them: to after the
 * protocol detector, and then to before the upgrade handler, which examines only the first request.
 */
public final class H2cUpgradeFilter extends ChannelInboundHandlerAdapter {
    private H2cUpgradeFilter() {}

    /** Must be called before the connection has read anything. */
    public static void install(Channel accepted) {
        accepted.pipeline().addFirst(new H2cUpgradeFilter());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ChannelPipeline pipeline = context.pipeline();
        ChannelHandlerContext detector = pipeline.context(Http1xOrH2CHandler.class);
        ChannelHandlerContext upgrade = pipeline.context(Http1xUpgradeToH2CHandler.class);
        if (message instanceof HttpRequest request) {
            request.headers().remove(HttpHeaderNames.UPGRADE);
        } else if (detector != null) {
            pipeline.addAfter(detector.name(), null, new H2cUpgradeFilter());
        } else if (upgrade != null) {
            pipeline.addBefore(upgrade.name(), null, new H2cUpgradeFilter());
        }
        pipeline.remove(this);
        context.fireChannelRead(message);
    }
}
