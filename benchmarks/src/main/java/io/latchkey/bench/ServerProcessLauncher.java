package io.latchkey.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Starts server processes. Latchkey starts through its launcher, with the options that it ships with. ZooKeeper gets the
 * same JVM and zoo.cfg, and all servers fsync before acknowledging, as they do by default.
 *
 * @param javaHome the JVM that runs the servers
 * @param classPath the class path of Apache ZooKeeper and its dependencies
 * @param jar Latchkey's executable jar
 * @param jvmOptions Latchkey's JVM options file, which locates its launcher
 * @param etcd the etcd executable; a plain name is resolved on the PATH
 * @param dir the parent of the servers' directories
 * @param javaOptions additional JVM options
 */
record ServerProcessLauncher(
        Path javaHome, String classPath, Path jar, Path jvmOptions, String etcd, Path dir, List<String> javaOptions) {
    /** ZooKeeper's default maximum heap, fixed and on huge pages, which favors it. */
    static final List<String> ZOOKEEPER_JVM_OPTIONS =
            List.of("-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-XX:+UseTransparentHugePages");

    /** Authenticates the peers, as a cluster that spans hosts must. All ports are on loopback. */
    static final List<String> SECRET_FLAGS =
            List.of("--peers-cluster", "bench", "--peers-secret", "the secret of a temporary cluster");

    private static final String LATCHKEY = "latchkey";
    /** Latchkey with the peer settings of the installation guide. */
    static final String WITH_SECRET = "latchkey-with-secret";
    /** Latchkey with its HTTP port, which is required to create users. */
    private static final String WITH_HTTP = "latchkey-with-http";
    /** Latchkey with a user, so that every request is authorized. */
    private static final String WITH_USERS = "latchkey-with-users";

    /** Latchkey with epoll and ordinary file writes, as in most containers. */
    private static final String WITHOUT_IO_URING = "latchkey-without-io-uring";

    static final String ZOOKEEPER = "zookeeper";
    /** ZooKeeper with its Netty transport, which is faster than its default in some workloads. */
    static final String ZOOKEEPER_NETTY = "zookeeper-netty";

    static final String NETTY_OPTION =
            "-Dzookeeper.serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory";
    static final String ETCD = "etcd";
    static final String REDIS = "redis";

    ServerProcessLauncher(Path javaHome, String classPath, Path jar, Path jvmOptions, String etcd, Path dir) {
        this(javaHome, classPath, jar, jvmOptions, etcd, dir, List.of());
    }

    /** Returns a copy for another JDK. */
    ServerProcessLauncher on(Path jdk) {
        return new ServerProcessLauncher(jdk, classPath, jar, jvmOptions, etcd, dir, javaOptions);
    }

    ServerProcessLauncher withJavaOptions(List<String> options) {
        return new ServerProcessLauncher(javaHome, classPath, jar, jvmOptions, etcd, dir, options);
    }

    /** Returns a copy for another build of Latchkey. */
    ServerProcessLauncher with(Build other) {
        return new ServerProcessLauncher(javaHome, classPath, other.jar(), other.jvmOptions(), etcd, dir, javaOptions);
    }

    /** Returns a copy that keeps its files in a subdirectory. */
    ServerProcessLauncher in(String subdirectory) throws IOException {
        Path own = Files.createDirectories(dir.resolve(subdirectory));
        return new ServerProcessLauncher(javaHome, classPath, jar, jvmOptions, etcd, own, javaOptions);
    }

    Path java() {
        return javaHome.resolve("bin").resolve("java");
    }

    /** Returns the launcher script that ships with the options file. */
    Path script() {
        return jvmOptions.toAbsolutePath().resolveSibling("../bin/latchkey").normalize();
    }

    /** Returns whether the target name denotes servers that this tool starts. */
    static boolean starts(String target) {
        return List.of(
                        LATCHKEY,
                        WITH_SECRET,
                        WITH_HTTP,
                        WITH_USERS,
                        WITHOUT_IO_URING,
                        ZOOKEEPER,
                        ZOOKEEPER_NETTY,
                        ETCD,
                        REDIS)
                .contains(target);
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
        if (kind.equals(ETCD)) {
            return start(kind, new EtcdServers(etcd), side, nodes);
        }
        if (kind.equals(REDIS)) {
            return start(kind, RedisServers.FSYNC_ALWAYS, side, nodes);
        }
        List<String> command = switch (kind) {
            case ZOOKEEPER -> zooKeeper();
            case ZOOKEEPER_NETTY ->
                withJavaOptions(Stream.concat(javaOptions.stream(), Stream.of(NETTY_OPTION))
                                .toList())
                        .zooKeeper();
            default -> latchkey(flagsOf(kind));
        };
        BenchEnsemble servers = start(kind, new ZooServers(command, timing), side, nodes);
        if (!kind.equals(WITH_USERS)) {
            return servers;
        }
        try {
            new AdminApi(ZooServers.httpUrl(servers.processes().get(0))).createFirstUser();
            return servers;
        } catch (IOException | InterruptedException e) {
            servers.close();
            throw e;
        }
    }

    private static List<String> flagsOf(String kind) {
        return switch (kind) {
            case WITH_SECRET -> SECRET_FLAGS;
            case WITH_HTTP, WITH_USERS -> AdminApi.FLAGS;
            case WITHOUT_IO_URING -> List.of("--engine-io-uring", "false");
            default -> List.of();
        };
    }

    /** Starts servers of any kind in the subdirectory {@code side}. */
    BenchEnsemble start(String name, ServerKind kind, String side, int nodes) throws IOException, InterruptedException {
        return BenchEnsemble.start(name, kind, nodes, Files.createDirectories(dir.resolve(side)));
    }

    /** @param flags the server's command-line flags */
    BenchEnsemble startLatchkey(String side, int nodes, List<String> flags) throws IOException, InterruptedException {
        return start(LATCHKEY, new ZooServers(latchkey(flags), BenchEnsemble.Timing.ZOOKEEPER_DEFAULT), side, nodes);
    }

    /** Returns Latchkey's command line up to the configuration file, after creating the AOT cache if necessary. */
    List<String> latchkey(List<String> flags) throws IOException, InterruptedException {
        if (!Files.isReadable(jar)) {
            throw new IOException("cannot start Latchkey: " + jar + " is missing; build it with"
                    + " mvn -Dquick -DskipTests package");
        }
        String options = System.getenv().getOrDefault("LATCHKEY_JAVA_OPTS", "") + " " + String.join(" ", javaOptions);
        List<String> line = new ArrayList<>(List.of(
                "env", "JAVA_HOME=" + javaHome, "LATCHKEY_JAVA_OPTS=" + options, script().toString(), "server"));
        // Otherwise the training run would compete with the measured servers. A failure recurs when they start.
        new ProcessBuilder(Stream.concat(line.stream(), Stream.of("--create-cache"))
                        .toList())
                .directory(dir.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        line.addAll(flags);
        line.add("--config");
        return line;
    }

    /** Returns ZooKeeper's command line up to the configuration file. */
    List<String> zooKeeper() {
        List<String> line = new ArrayList<>(List.of(java().toString()));
        line.addAll(ZOOKEEPER_JVM_OPTIONS);
        line.addAll(javaOptions);
        line.addAll(List.of("-cp", classPath, "org.apache.zookeeper.server.quorum.QuorumPeerMain"));
        return line;
    }
}
