package io.latchkey.bench;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * etcd with its defaults, which fsync before acknowledging a write.
 *
 * @param program the executable; a plain name is resolved on the PATH
 */
record EtcdServers(String program) implements ServerKind {
    /**
     * Returns the version that etcd reports.
     *
     * @throws IOException if it cannot be run
     */
    String version() throws IOException {
        Process process;
        try {
            process = new ProcessBuilder(program, "--version").start();
        } catch (IOException e) {
            throw new IOException(
                    "cannot run '%s'. Install etcd (apt-get install etcd-server), or pass its path with --etcd FILE"
                            .formatted(program),
                    e);
        }
        try (InputStream stdout = process.getInputStream()) {
            return new String(stdout.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("etcd Version"))
                    .findFirst()
                    .orElseThrow(
                            () -> new IOException("'" + program + "' is not etcd: it does not report an etcd version"));
        }
    }

    @Override
    public List<String> command(Path home, int index, List<Ports> ports) {
        String clients = url(ports.get(index).clients());
        String peers = url(ports.get(index).peers());
        String cluster = IntStream.range(0, ports.size())
                .mapToObj(i -> name(i) + "=" + url(ports.get(i).peers()))
                .collect(Collectors.joining(","));
        return List.of(
                program,
                "--name=" + name(index),
                "--data-dir=" + home.resolve("data"),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=" + cluster);
    }

    private static String name(int index) {
        return "etcd-" + (index + 1);
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    @Override
    public boolean serves(ServerProcess server) {
        try (InputStream health =
                URI.create(url(server.address.getPort()) + "/health").toURL().openStream()) {
            return health.read() >= 0; // It responds with 503 otherwise.
        } catch (IOException notServing) {
            return false;
        }
    }

    @Override
    public LoadGenerator open(List<InetSocketAddress> servers, Workload workload) throws IOException {
        return switch (workload) {
            case DeliveryWorkload delivery -> EtcdDelivery.open(servers, delivery);
            case DataWorkload data -> EtcdWrites.open(servers, data);
            default -> throw new IllegalArgumentException("etcd does not support this workload: " + workload.name());
        };
    }

    /** The writes of a {@link DataWorkload}, against etcd. */
    private static final class EtcdWrites extends ClosedLoopWrites implements EtcdConnection.Listener {
        private final String key = ZkRequestFrames.newPath("data");
        private final byte[] data;
        private final List<EtcdConnection> clients = new ArrayList<>();

        private EtcdWrites(DataWorkload plan) {
            super(plan);
            data = plan.data;
        }

        /** Connects the clients, spread evenly over the servers. */
        static EtcdWrites open(List<InetSocketAddress> servers, DataWorkload plan) throws IOException {
            EtcdWrites load = new EtcdWrites(plan);
            for (int i = 0; i < plan.clients(); i++) {
                EtcdConnection client = new EtcdConnection(load.loop, servers.get(i % servers.size()), load);
                load.clients.add(client);
                load.await(client.connected);
            }
            return load;
        }

        @Override
        void write(int client) {
            clients.get(client).put(key + "/" + client, data);
        }

        @Override
        public void onMessage(EtcdConnection connection, int bytes) {
            // The response, which is followed by its status.
        }

        @Override
        public void onEnd(EtcdConnection connection, String status) {
            if (status.equals("0")) {
                onResponse(clients.indexOf(connection));
            } else {
                fail("etcd ended a call with status " + status);
            }
        }
    }

    /** A {@link DeliveryWorkload} against etcd: the first client puts a key, and all others watch it. */
    private static final class EtcdDelivery extends NettyLoad implements EtcdConnection.Listener {
        private final DeliveryWorkload plan;
        private final FanOut fanOut;
        private final String key = ZkRequestFrames.newPath("delivery");
        private final List<EtcdConnection> clients = new ArrayList<>();
        private int watching;

        private EtcdDelivery(DeliveryWorkload plan) {
            super(plan.name());
            this.plan = plan;
            this.fanOut = plan.fanOut;
        }

        /** Connects the clients, spread evenly over the servers, and waits until all are watching. */
        static EtcdDelivery open(List<InetSocketAddress> servers, DeliveryWorkload plan) throws IOException {
            EtcdDelivery load = new EtcdDelivery(plan);
            try {
                for (int i = 0; i < plan.clients(); i++) {
                    load.connect(servers.get(i % servers.size()));
                }
                for (EtcdConnection watcher : load.clients.subList(1, load.clients.size())) {
                    watcher.watch(load.key);
                }
                load.pollUntil(() -> load.watching == plan.fanOut.receivers, "the beginning of all watches");
                return load;
            } catch (IOException e) {
                load.close();
                throw e;
            }
        }

        private void connect(InetSocketAddress server) throws IOException {
            EtcdConnection client = new EtcdConnection(loop, server, this);
            clients.add(client);
            await(client.connected);
        }

        @Override
        void sendAll() {
            if (isRunning() && fanOut.isOver()) {
                fanOut.begin();
                clients.get(0).put(key, plan.value());
            }
        }

        @Override
        boolean isQuiet() {
            return fanOut.isOver();
        }

        @Override
        public void onMessage(EtcdConnection connection, int bytes) {
            if (connection == clients.get(0)) {
                return; // The response to the put, which is followed by its status.
            } else if (bytes > DeliveryWorkload.VALUE_BYTES) {
                if (fanOut.receive()) {
                    record(fanOut.startedNanos());
                }
                sendAll();
            } else {
                watching++;
            }
        }

        @Override
        public void onEnd(EtcdConnection connection, String status) {
            if (connection == clients.get(0) && status.equals("0")) {
                fanOut.acknowledge();
                sendAll();
            } else {
                fail("etcd ended a call with status " + status);
            }
        }
    }

    /** An etcd client: an HTTP/2 connection with one gRPC call at a time. Confined to the event loop. */
    private static final class EtcdConnection extends Http2FrameAdapter {
        /** Receives responses. */
        interface Listener {
            /** @param bytes the message's length */
            void onMessage(EtcdConnection connection, int bytes);

            /** @param status the gRPC status, where 0 is success */
            void onEnd(EtcdConnection connection, String status);
        }

        private static final String PUT = "/etcdserverpb.KV/Put";
        private static final String WATCH = "/etcdserverpb.Watch/Watch";
        // Protocol Buffers field numbers.
        private static final int CREATE_REQUEST = 1;
        private static final int KEY = 1;
        private static final int VALUE = 2;

        private static final int LENGTH_DELIMITED = 2;

        /** The gRPC message prefix: a compression flag and the length. */
        private static final int PREFIX_BYTES = 5;

        private final Listener listener;
        private final Http2ConnectionHandler http2 = new Http2ConnectionHandlerBuilder()
                .server(false)
                .frameListener(this)
                .gracefulShutdownTimeoutMillis(0)
                .build();
        private final ByteBuf received = Unpooled.buffer();
        private final String authority;
        final ChannelFuture connected;

        /** Starts connecting. */
        EtcdConnection(EventLoop loop, InetSocketAddress server, Listener listener) {
            this.listener = listener;
            authority = server.getHostString() + ":" + server.getPort();
            connected = new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .handler(http2)
                    .connect(server);
        }

        Channel channel() {
            return connected.channel();
        }

        void put(String key, byte[] value) {
            call(PUT, Unpooled.wrappedBuffer(key(key), field(VALUE, Unpooled.wrappedBuffer(value))), true);
        }

        /** Watches a key for future changes. */
        void watch(String key) {
            call(WATCH, field(CREATE_REQUEST, key(key)), false);
        }

        private static ByteBuf key(String key) {
            return field(KEY, Unpooled.copiedBuffer(key, StandardCharsets.UTF_8));
        }

        private static ByteBuf field(int number, ByteBuf content) {
            ByteBuf head = Unpooled.buffer().writeByte(number << 3 | LENGTH_DELIMITED);
            int length = content.readableBytes();
            while (length > 0x7f) {
                head.writeByte((length & 0x7f) | 0x80);
                length >>>= 7;
            }
            return Unpooled.wrappedBuffer(head.writeByte(length), content);
        }

        /** @param last whether this is the call's last request */
        private void call(String path, ByteBuf message, boolean last) {
            ChannelHandlerContext context = channel().pipeline().context(http2);
            Http2Headers headers = new DefaultHttp2Headers()
                    .method("POST")
                    .scheme("http")
                    .authority(authority)
                    .path(path)
                    .add("te", "trailers")
                    .add("content-type", "application/grpc");
            int stream = http2.connection().local().incrementAndGetNextStreamId();
            http2.encoder()
                    .writeHeaders(context, stream, headers, 0, false, context.newPromise())
                    .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            ByteBuf prefix = Unpooled.buffer(PREFIX_BYTES).writeByte(0).writeInt(message.readableBytes());
            http2.encoder()
                    .writeData(context, stream, Unpooled.wrappedBuffer(prefix, message), 0, last, context.newPromise())
                    .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            channel().flush(); // Flushing the context would bypass the handler that buffers the data.
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean end) {
            int consumed = data.readableBytes() + padding;
            received.writeBytes(data);
            while (received.readableBytes() >= PREFIX_BYTES) {
                int length = received.getInt(received.readerIndex() + 1);
                if (received.readableBytes() < PREFIX_BYTES + length) {
                    break;
                }
                received.skipBytes(PREFIX_BYTES + length);
                listener.onMessage(this, length);
            }
            received.discardReadBytes();
            return consumed;
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int stream,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean end) {
            if (end) {
                listener.onEnd(this, String.valueOf(headers.get("grpc-status")));
            }
        }
    }
}
