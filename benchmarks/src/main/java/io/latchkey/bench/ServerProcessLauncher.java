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
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/**
 * Starts server processes under equal conditions. Latchkey and ZooKeeper use the same JVM, heap, garbage collector and
 * zoo.cfg, and all servers fsync before acknowledging, as they do by default.
 *
 * @param javaHome the JVM that runs the servers
 * @param classPath the class path of Apache ZooKeeper and its dependencies
 * @param jar Latchkey's executable jar
 * @param jvmOptions Latchkey's JVM options file, applied to both kinds and ignored if missing
 * @param etcd the etcd executable; a plain name is resolved on the PATH
 * @param dir the parent of the servers' directories
 */
record ServerProcessLauncher(Path javaHome, String classPath, Path jar, Path jvmOptions, String etcd, Path dir) {
    /** The heap and garbage collector of every server, overriding the options file. */
    static final List<String> COMMON_JVM_OPTIONS = List.of("-Xms1g", "-Xmx1g", "-XX:+UseG1GC");

    private static final String LATCHKEY = "latchkey";
    /** Latchkey with its HTTP port, which is required to create users. */
    private static final String WITH_HTTP = "latchkey-with-http";
    /** Latchkey with a user, so that every request is authorized. */
    private static final String WITH_USERS = "latchkey-with-users";

    private static final String ZOOKEEPER = "zookeeper";
    static final String ETCD = "etcd";
    static final String REDIS = "redis";

    /** Returns a copy for another build of Latchkey. */
    ServerProcessLauncher with(Path otherJar) {
        return new ServerProcessLauncher(javaHome, classPath, otherJar, jvmOptions, etcd, dir);
    }

    /** Returns whether the target name denotes servers that this tool starts. */
    static boolean starts(String target) {
        return List.of(LATCHKEY, WITH_HTTP, WITH_USERS, ZOOKEEPER, ETCD, REDIS).contains(target);
    }

    /** Returns the suites that the target supports. */
    static List<String> suites(String target) {
        return switch (target) {
            case ETCD -> List.of(Suite.DELIVERY, Suite.WAITING);
            case REDIS -> List.of(Suite.WAITING);
            default -> Suite.NAMES;
        };
    }

    /** Returns the kind to start for comparison with the other, so that they differ only in having users. */
    static String counterpartOf(String other, String target) {
        return target.equals(LATCHKEY) && other.equals(WITH_USERS) ? WITH_HTTP : target;
    }

    /**
     * @param kind a kind that {@link #starts} accepts
     * @param side distinguishes two clusters of the same kind
     */
    BenchEnsemble start(String kind, String side, int nodes) throws IOException, InterruptedException {
        return start(kind, side, nodes, BenchEnsemble.Timing.ZOOKEEPER_DEFAULT);
    }

    /** Starts a cluster with custom timeouts. */
    BenchEnsemble start(String kind, String side, int nodes, BenchEnsemble.Timing timing)
            throws IOException, InterruptedException {
        Path home = Files.createDirectories(dir.resolve(side));
        if (kind.equals(ETCD)) {
            return BenchEnsemble.start(kind, new EtcdServers(etcd), nodes, home);
        }
        if (kind.equals(REDIS)) {
            return BenchEnsemble.start(kind, new RedisServers(), nodes, home);
        }
        List<String> command = kind.equals(ZOOKEEPER)
                ? java("-cp", classPath, "org.apache.zookeeper.server.quorum.QuorumPeerMain")
                : java(server(kind.equals(LATCHKEY) ? List.of() : FirstUser.FLAGS)
                        .toArray(String[]::new));
        BenchEnsemble servers = BenchEnsemble.start(kind, new ZooServers(command, timing), nodes, home);
        if (!kind.equals(WITH_USERS)) {
            return servers;
        }
        try {
            FirstUser.create(home.resolve(kind + "-1").resolve("zoo.cfg"));
            return servers;
        } catch (IOException | InterruptedException e) {
            servers.close();
            throw e;
        }
    }

    /**
     * Starts Latchkey like {@code bin/latchkey server}, with a class data sharing archive from an earlier run.
     *
     * @param flags the server's command-line flags
     */
    BenchEnsemble startReady(int nodes, List<String> flags) throws IOException, InterruptedException {
        return startReady(nodes, List.of(), flags);
    }

    /** @param javaOptions JVM options that override the common ones */
    BenchEnsemble startReady(int nodes, List<String> javaOptions, List<String> flags)
            throws IOException, InterruptedException {
        Path archive = dir.resolve("classes.jsa");
        if (Files.notExists(archive)) {
            createArchive(archive);
        }
        List<String> line = java("-XX:SharedArchiveFile=" + archive, "-Xlog:cds=off", "-Xlog:cds+dynamic=off");
        line.addAll(javaOptions);
        line.addAll(server(flags));
        return BenchEnsemble.start(
                LATCHKEY,
                new ZooServers(line, BenchEnsemble.Timing.ZOOKEEPER_DEFAULT),
                nodes,
                Files.createDirectories(dir.resolve("ready")));
    }

    /**
     * Creates the archive with a server that exits as soon as it is serving, because its parent process does not exist.
     */
    private void createArchive(Path archive) throws IOException, InterruptedException {
        List<String> line =
                java("-XX:ArchiveClassesAtExit=" + archive, "-jar", checkedJar().toString(), "server");
        line.addAll(List.of("--data-dir", dir.resolve("archive-data").toString(), "--rehearse"));
        line.addAll(List.of("--client-port", "0", "--http-port", "0", "--end-with", "" + Integer.MAX_VALUE));
        new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("archive.log").toFile())
                .start()
                .waitFor();
        if (Files.notExists(archive)) {
            throw new IOException("no classes were archived; see " + dir.resolve("archive.log"));
        }
    }

    private Path checkedJar() throws IOException {
        if (!Files.isReadable(jar)) {
            throw new IOException("latchkey can't be started: " + jar + " is missing; build it with"
                    + " mvn -Dquick -DskipTests package");
        }
        return jar;
    }

    /** Returns the arguments after the JVM options, except for the configuration file. */
    private List<String> server(List<String> flags) throws IOException {
        List<String> line = new ArrayList<>(List.of("-jar", checkedJar().toString(), "server"));
        line.addAll(flags);
        line.add("--config");
        return line;
    }

    /** @param more options to append to the common ones */
    private List<String> java(String... more) {
        List<String> line = new ArrayList<>();
        line.add(javaHome.resolve("bin").resolve("java").toString());
        if (Files.isReadable(jvmOptions)) {
            line.add("@" + jvmOptions.toAbsolutePath()); // Servers have their own working directories.
        }
        line.addAll(COMMON_JVM_OPTIONS);
        line.addAll(List.of(more));
        return line;
    }

    /** A single, unreplicated Redis that fsyncs each write before responding, like the other servers. */
    private record RedisServers() implements ServerKind {
        private static final String PROGRAM = "redis-server";
        private static final String ALIVE = "+PONG";

        @Override
        public List<String> command(Path home, int index, List<Ports> ports) throws IOException {
            return List.of(
                    PROGRAM,
                    "--port",
                    Integer.toString(ports.get(index).clients()),
                    "--bind",
                    "127.0.0.1",
                    "--dir",
                    Files.createDirectories(home.resolve("data")).toString(),
                    "--appendonly",
                    "yes",
                    "--appendfsync",
                    "always",
                    "--save",
                    "");
        }

        @Override
        public boolean serves(ServerProcess server) {
            try (Socket socket = new Socket(server.address.getAddress(), server.address.getPort())) {
                socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
                byte[] said = socket.getInputStream().readNBytes(ALIVE.length());
                return new String(said, StandardCharsets.US_ASCII).equals(ALIVE);
            } catch (IOException notServing) {
                return false;
            }
        }

        @Override
        public LoadGenerator open(List<InetSocketAddress> servers, Workload workload) throws IOException {
            if (workload instanceof DataWorkload data) {
                return RedisWrites.open(servers.get(0), data);
            }
            throw new IllegalArgumentException("no clients of Redis can do this: " + workload.name());
        }
    }

    /**
     * Enables authorization by creating a user. This tool's clients do not authenticate, so they get the {@code
     * anonymous} role, which allows everything.
     */
    private static final class FirstUser {
        private static final String KEY = "of-servers-that-live-for-a-run";
        /** The server flags required to create a user. */
        static final List<String> FLAGS = List.of("--http-enabled", "true", "--http-admin-key", KEY);

        private static final int CONFLICT = 409;
        private static final long READY_WITHIN_NANOS = 60_000_000_000L;
        private static final long POLL_MS = 50;

        private FirstUser() {}

        /** @param zooCfg the configuration of one of the servers */
        static void create(Path zooCfg) throws IOException, InterruptedException {
            Properties settings = new Properties();
            try (InputStream in = Files.newInputStream(zooCfg)) {
                settings.load(in);
            }
            String access = "http://127.0.0.1:" + settings.getProperty("admin.serverPort") + "/api/v1/access/";
            put(access + "users/ann", "{\"password\": \"correct horse\", \"roles\": [\"admin\"]}");
            put(access + "roles/anonymous", "{\"rules\": [\"read path:/\", \"write path:/\"]}");
        }

        /** Retries until the servers have reported to each other that they support users. */
        private static void put(String url, String body) throws IOException, InterruptedException {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                    .headers("Authorization", "Bearer " + KEY, "Content-Type", "application/json")
                    .PUT(BodyPublishers.ofString(body))
                    .build();
            HttpClient client = HttpClient.newHttpClient();
            long deadline = System.nanoTime() + READY_WITHIN_NANOS;
            HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
            while (response.statusCode() == CONFLICT && System.nanoTime() < deadline) {
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
                response = client.send(request, BodyHandlers.ofString());
            }
            if (response.statusCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("no user could be made: " + response.body());
            }
        }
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
