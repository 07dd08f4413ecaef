package io.latchkey.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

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
    static final List<String> COMMON_JVM_OPTIONS =
            List.of("-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-XX:+UseTransparentHugePages");

    /** The options that tune the JIT compiler for Latchkey's code, and would be unfair to ZooKeeper. */
    private static final Pattern COMPILER_TUNING = Pattern.compile("-XX:(Tier\\d|FreqInlineSize).*");

    private static final String LATCHKEY = "latchkey";
    /** Latchkey with its HTTP port, which is required to create users. */
    private static final String WITH_HTTP = "latchkey-with-http";
    /** Latchkey with a user, so that every request is authorized. */
    private static final String WITH_USERS = "latchkey-with-users";

    /** Latchkey with epoll and ordinary file writes, as in most containers. */
    private static final String WITHOUT_IO_URING = "latchkey-without-io-uring";

    private static final String ZOOKEEPER = "zookeeper";
    static final String ETCD = "etcd";
    static final String REDIS = "redis";

    /** Returns a copy for another build of Latchkey. */
    ServerProcessLauncher with(Build other) {
        return new ServerProcessLauncher(javaHome, classPath, other.jar(), other.jvmOptions(), etcd, dir);
    }

    /** Returns a copy that keeps its files in a subdirectory. */
    ServerProcessLauncher in(String subdirectory) throws IOException {
        Path own = Files.createDirectories(dir.resolve(subdirectory));
        return new ServerProcessLauncher(javaHome, classPath, jar, jvmOptions, etcd, own);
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
        return List.of(LATCHKEY, WITH_HTTP, WITH_USERS, WITHOUT_IO_URING, ZOOKEEPER, ETCD, REDIS)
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
        List<String> command = kind.equals(ZOOKEEPER)
                ? withoutCompilerTuning().jvm("-cp", classPath, "org.apache.zookeeper.server.quorum.QuorumPeerMain")
                : jvm(server(flagsOf(kind)).toArray(String[]::new));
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
            case WITH_HTTP, WITH_USERS -> AdminApi.FLAGS;
            case WITHOUT_IO_URING -> List.of("--engine-io-uring", "false");
            default -> List.of();
        };
    }

    /** Returns a copy whose servers use the JVM's default compiler settings. */
    ServerProcessLauncher withoutCompilerTuning() throws IOException {
        if (!Files.isReadable(jvmOptions)) {
            return this;
        }
        List<String> kept = Files.readAllLines(jvmOptions).stream()
                .filter(COMPILER_TUNING.asMatchPredicate().negate())
                .toList();
        Path options = Files.write(dir.resolve("untuned.options"), kept);
        return new ServerProcessLauncher(javaHome, classPath, jar, options, etcd, dir);
    }

    /** Starts servers of any kind in the subdirectory {@code side}. */
    BenchEnsemble start(String name, ServerKind kind, String side, int nodes) throws IOException, InterruptedException {
        return BenchEnsemble.start(name, kind, nodes, Files.createDirectories(dir.resolve(side)));
    }

    /** Starts Latchkey as users do: through its script, with its own JVM options and with the HTTP port. */
    BenchEnsemble startShipped(String side, int nodes) throws IOException, InterruptedException {
        return startShipped(side, nodes, List.of("--http-enabled", "true"));
    }

    BenchEnsemble startShipped(String side, int nodes, List<String> flags) throws IOException, InterruptedException {
        checkedJar();
        List<String> line = new ArrayList<>(List.of(script().toString(), "server"));
        line.addAll(flags);
        line.add("--config");
        return start(LATCHKEY, new ZooServers(line, BenchEnsemble.Timing.ZOOKEEPER_DEFAULT), side, nodes);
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
        return startReady(nodes, javaOptions, flags, BenchEnsemble.Timing.ZOOKEEPER_DEFAULT);
    }

    BenchEnsemble startReady(int nodes, List<String> javaOptions, List<String> flags, BenchEnsemble.Timing timing)
            throws IOException, InterruptedException {
        Path archive = dir.resolve("classes.jsa");
        if (Files.notExists(archive)) {
            createArchive(archive);
        }
        List<String> line = jvm("-XX:SharedArchiveFile=" + archive, "-Xlog:cds=off", "-Xlog:cds+dynamic=off");
        line.addAll(javaOptions);
        line.addAll(server(flags));
        return start(LATCHKEY, new ZooServers(line, timing), "ready", nodes);
    }

    /**
     * Creates the archive with a server that exits as soon as it is serving, because its parent process does not exist.
     */
    private void createArchive(Path archive) throws IOException, InterruptedException {
        List<String> line =
                jvm("-XX:ArchiveClassesAtExit=" + archive, "-jar", checkedJar().toString(), "server");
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
            throw new IOException("cannot start Latchkey: " + jar + " is missing; build it with"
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
    private List<String> jvm(String... more) {
        List<String> line = new ArrayList<>();
        line.add(java().toString());
        if (Files.isReadable(jvmOptions)) {
            line.add("@" + jvmOptions.toAbsolutePath()); // Servers have their own working directories.
        }
        line.addAll(COMMON_JVM_OPTIONS);
        line.addAll(List.of(more));
        return line;
    }
}
