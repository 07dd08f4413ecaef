package io.latchkey.bench;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.LineBasedFrameDecoder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A single, unreplicated Redis server.
 *
 * @param persistence the command-line options that determine its durability
 */
record RedisServers(List<String> persistence) implements ServerKind {
    /** Writes a snapshot after one minute to one hour, depending on the load. A crash loses all later writes. */
    static final RedisServers DEFAULTS = new RedisServers(List.of());

    /** Fsyncs each write before responding, like the other servers. */
    static final RedisServers FSYNC_ALWAYS =
            new RedisServers(List.of("--appendonly", "yes", "--appendfsync", "always", "--save", ""));

    private static final String PROGRAM = "redis-server";
    private static final String ALIVE = "+PONG";

    /** @throws IOException if Redis is not installed */
    static String version() throws IOException {
        Process process;
        try {
            process = new ProcessBuilder(PROGRAM, "--version").start();
        } catch (IOException e) {
            throw new IOException(PROGRAM + " must be on the PATH; install it with: apt-get install redis-server", e);
        }
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public List<String> command(Path home, int index, List<Ports> ports) throws IOException {
        List<String> line = new ArrayList<>(List.of(PROGRAM, "--bind", "127.0.0.1"));
        line.addAll(List.of("--port", Integer.toString(ports.get(index).clients())));
        line.addAll(
                List.of("--dir", Files.createDirectories(home.resolve("data")).toString()));
        line.addAll(persistence);
        return line;
    }

    @Override
    public boolean serves(ServerProcess server) {
        try (Socket socket = new Socket(server.address.getAddress(), server.address.getPort())) {
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            byte[] response = socket.getInputStream().readNBytes(ALIVE.length());
            return new String(response, StandardCharsets.US_ASCII).equals(ALIVE);
        } catch (IOException notServing) {
            return false;
        }
    }

    @Override
    public LoadGenerator open(List<InetSocketAddress> servers, Workload workload) throws IOException {
        if (workload instanceof DataWorkload data) {
            return RedisWrites.open(servers.get(0), data);
        }
        throw new IllegalArgumentException("Redis does not support this workload: " + workload.name());
    }

    /** The writes of a {@link DataWorkload}, against Redis. */
    private static final class RedisWrites extends ClosedLoopWrites {
        private static final int LINE_BYTES_MAX = 1 << 10;
        private static final String OK = "+OK";

        private final String key = ZkRequestFrames.newPath("data");
        private final byte[] data;
        private final List<Channel> clients = new ArrayList<>();

        private RedisWrites(DataWorkload plan) {
            super(plan);
            data = plan.data;
        }

        static RedisWrites open(InetSocketAddress server, DataWorkload plan) throws IOException {
            RedisWrites load = new RedisWrites(plan);
            for (int i = 0; i < plan.clients(); i++) {
                ChannelFuture connected = new Bootstrap()
                        .group(load.loop)
                        .channel(NioSocketChannel.class)
                        .option(ChannelOption.TCP_NODELAY, true)
                        .handler(new LineBasedFrameDecoder(LINE_BYTES_MAX))
                        .connect(server);
                connected.channel().pipeline().addLast(load.new Answers(i));
                load.clients.add(connected.channel());
                load.await(connected);
            }
            return load;
        }

        @Override
        void write(int client) {
            byte[] name = (key + "/" + client).getBytes(StandardCharsets.US_ASCII);
            String head = "*3\r\n$3\r\nSET\r\n$" + name.length + "\r\n";
            String middle = "\r\n$" + data.length + "\r\n";
            ByteBuf command = Unpooled.buffer()
                    .writeBytes(head.getBytes(StandardCharsets.US_ASCII))
                    .writeBytes(name)
                    .writeBytes(middle.getBytes(StandardCharsets.US_ASCII))
                    .writeBytes(data)
                    .writeBytes("\r\n".getBytes(StandardCharsets.US_ASCII));
            clients.get(client).writeAndFlush(command).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        }

        private final class Answers extends SimpleChannelInboundHandler<ByteBuf> {
            private final int client;

            Answers(int client) {
                this.client = client;
            }

            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf line) {
                String response = line.toString(StandardCharsets.US_ASCII);
                if (response.equals(OK)) {
                    onResponse(client);
                } else {
                    fail("Redis answered " + response);
                }
            }
        }
    }
}
