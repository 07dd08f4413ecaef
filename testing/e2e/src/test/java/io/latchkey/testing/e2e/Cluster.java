package io.latchkey.testing.e2e;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One or more server processes on this machine, each with its own configuration file. Server IDs start at 1. */
public final class Cluster implements AutoCloseable {
    /**
     * A crashed peer is detected immediately, but an unresponsive one may only be on a busy machine and must not time
     * out.
     */
    private static final String TOLERANT_ENGINE_SETTINGS = "syncLimitMs: 20000";

    private final Path dir;
    /** The initial size of the cluster; {@link #join} adds servers. */
    private final int size;

    private final String clientSetting;
    private final String engineSettings;
    private final String httpSetting;
    private final List<Integer> clientPorts = new ArrayList<>();
    private final List<Integer> httpPorts = new ArrayList<>();
    private final List<Integer> peerPorts = new ArrayList<>();
    private final List<Program> programs = new ArrayList<>();
    /** By the IDs of the dialer and the acceptor. Empty if the peers connect directly. */
    private final Map<List<Integer>, FaultProxy> peerProxies = new HashMap<>();

    /** Chooses ports and writes the configuration files; starts nothing. */
    Cluster(Path dir, int size) {
        this(dir, size, "", TOLERANT_ENGINE_SETTINGS, "");
    }

    private Cluster(Path dir, int size, String clientSetting, String engineSettings, String httpSetting) {
        this.dir = dir;
        this.size = size;
        this.clientSetting = clientSetting;
        this.engineSettings = engineSettings;
        this.httpSetting = httpSetting;
        for (int i = 0; i < size; i++) {
            choosePorts();
        }
        for (int serverId = 1; serverId <= size; serverId++) {
            write(configFile(serverId), yaml(serverId));
        }
    }

    private void choosePorts() {
        clientPorts.add(Ports.free());
        httpPorts.add(Ports.free());
        peerPorts.add(Ports.free());
        programs.add(null);
    }

    /**
     * Starts another server whose configuration lists only itself and one follower, and returns its ID. It is not yet a
     * member.
     */
    int join() {
        int follower = serverIds()
                .filter(serverId ->
                        program(serverId).running() && mode(serverId).equals("follower"))
                .findFirst()
                .orElseThrow();
        choosePorts();
        int serverId = programs.size();
        write(configFile(serverId), yaml(serverId, IntStream.of(follower, serverId)));
        start(serverId);
        awaitServing(serverId);
        return serverId;
    }

    /** Starts all servers and waits until they serve. */
    public static Cluster started(Path dir, int size) {
        return started(dir, size, "");
    }

    /** @param clientSetting an additional line of the {@code client} section, for all servers */
    static Cluster started(Path dir, int size, String clientSetting) {
        return started(dir, size, clientSetting, TOLERANT_ENGINE_SETTINGS);
    }

    /**
     * @param engineSettings additional settings of the {@code engine} section, such as {@code tickMs: 10, snapshotTxns:
     * 1000}
     */
    static Cluster started(Path dir, int size, String clientSetting, String engineSettings) {
        return started(new Cluster(dir, size, clientSetting, engineSettings, ""));
    }

    /** @param httpSetting an additional line of the {@code http} section, for all servers */
    public static Cluster startedWithHttp(Path dir, int size, String httpSetting) {
        return started(new Cluster(dir, size, "", TOLERANT_ENGINE_SETTINGS, httpSetting));
    }

    /** Starts servers whose peer links pass through proxies, for {@link #holdPeerTraffic}. */
    public static Cluster startedWithPeerProxies(Path dir, int size) {
        Cluster cluster = new Cluster(dir, size, "", TOLERANT_ENGINE_SETTINGS, "");
        for (int from = 1; from <= size; from++) {
            for (int to = 1; to <= size; to++) {
                if (from != to) {
                    cluster.peerProxies.put(List.of(from, to), FaultProxy.forAnyProtocol(cluster.peerPort(to)));
                }
            }
            write(cluster.configFile(from), cluster.yaml(from));
        }
        return started(cluster);
    }

    /** Holds all traffic between a server and its peers. Until the peer timeout, a follower then serves stale reads. */
    public void holdPeerTraffic(int serverId) {
        peerProxies.forEach((ends, proxy) -> {
            if (ends.contains(serverId)) {
                proxy.blackhole();
            }
        });
    }

    public void releasePeerTraffic() {
        peerProxies.values().forEach(FaultProxy::heal);
    }

    private String peerAddress(int from, int to) {
        FaultProxy proxy = peerProxies.get(List.of(from, to));
        return proxy == null ? "127.0.0.1:" + peerPort(to) : proxy.address();
    }

    /**
     * Starts servers with the shipped JVM options and this heap.
     *
     * @param clientSetting an additional line of the {@code client} section
     */
    public static Cluster startedWithHeap(Path dir, int size, String clientSetting, int heapMib) {
        Cluster cluster = new Cluster(dir, size, clientSetting, TOLERANT_ENGINE_SETTINGS, "");
        try {
            cluster.startAllWithHeap(heapMib);
            return cluster;
        } catch (RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    private static Cluster started(Cluster cluster) {
        boolean serving = false;
        try {
            cluster.startAll();
            serving = true;
        } finally {
            if (!serving) {
                cluster.close();
            }
        }
        return cluster;
    }

    private String yaml(int serverId) {
        return yaml(serverId, serverIds());
    }

    private String yaml(int serverId, IntStream known) {
        String peers = size == 1
                ? ""
                : "peers:\n  cluster: it\n  secret: not-a-secret-outside-tests\n  servers:\n"
                        + known.mapToObj(i -> "    " + i + ": " + peerAddress(serverId, i) + "\n")
                                .collect(Collectors.joining());
        return """
                id: %d
                data:
                  dir: %s
                client:
                  port: %d
                  tickTimeMs: 500
                  maxSessionTimeoutMs: 300000
                  maxPerAddress: 0
                  fourLetterWords: "*"
                  superDigest: "%s"
                  %s
                http:
                  port: %d
                  passwordRounds: 10000
                  %s
                engine: {tickMs: 50, eventLoops: %d, %s}
                """.formatted(
                                serverId,
                                dataDir(serverId),
                                clientPort(serverId),
                                StockClients.SUPER_DIGEST,
                                clientSetting,
                                httpPort(serverId),
                                httpSetting,
                                serverId, // so that each server has a different number of event loops
                                engineSettings)
                + peers;
    }

    static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path dataDir(int serverId) {
        return dir.resolve("data-" + serverId);
    }

    Path configFile(int serverId) {
        return dir.resolve("node-" + serverId + ".yaml");
    }

    public int clientPort(int serverId) {
        return clientPorts.get(serverId - 1);
    }

    int httpPort(int serverId) {
        return httpPorts.get(serverId - 1);
    }

    int peerPort(int serverId) {
        return peerPorts.get(serverId - 1);
    }

    int size() {
        return size;
    }

    public String server(int serverId) {
        return "127.0.0.1:" + clientPort(serverId);
    }

    public String api(int serverId) {
        return "http://127.0.0.1:" + httpPort(serverId);
    }

    public String servers() {
        return serverIds().mapToObj(this::server).collect(Collectors.joining(","));
    }

    String apis() {
        return serverIds().mapToObj(this::api).collect(Collectors.joining(","));
    }

    IntStream serverIds() {
        return IntStream.rangeClosed(1, size);
    }

    void start(int serverId) {
        start(serverId, configFile(serverId));
    }

    void start(int serverId, Path config) {
        programs.set(
                serverId - 1,
                Program.latchkey(
                        dir.resolve("node-" + serverId + ".log"), List.of("server", "--config", config.toString())));
    }

    /** Starts all servers with this heap size, and waits until they serve. */
    void startAllWithHeap(int mib) {
        serverIds().forEach(serverId -> startWithHeap(serverId, mib));
        awaitServing();
    }

    public void startWithHeap(int serverId, int mib) {
        programs.set(serverId - 1, Program.server(dir.resolve("node-" + serverId + ".log"), mib, configFile(serverId)));
    }

    /** @param section a section of the configuration file, starting with its name; applies from the next start */
    public void configure(int serverId, String section) throws IOException {
        String name = section.substring(0, section.indexOf('\n') + 1);
        String before = Files.readString(configFile(serverId));
        write(configFile(serverId), before.replaceFirst("(?m)^" + name, section));
    }

    /** Kills a server and restarts it with options that override its configuration file. */
    public void restart(int serverId, String... options) throws InterruptedException {
        program(serverId).kill();
        List<String> command = new ArrayList<>(
                List.of("server", "--config", configFile(serverId).toString()));
        command.addAll(List.of(options));
        programs.set(serverId - 1, Program.latchkey(dir.resolve("node-" + serverId + ".log"), command));
        awaitServing(serverId);
    }

    void startAll() {
        serverIds().forEach(this::start);
        awaitServing();
    }

    /** Starts the servers that are not running, so that the next test has a complete cluster. */
    public void startMissing() {
        serverIds().filter(serverId -> !program(serverId).running()).forEach(this::start);
        awaitServing();
    }

    /** Pauses a server until {@link #thaw}. Its connections stay open. */
    public void freeze(int serverId) throws IOException, InterruptedException {
        program(serverId).freeze();
    }

    public void thaw(int serverId) throws IOException, InterruptedException {
        program(serverId).thaw();
    }

    Program program(int serverId) {
        return programs.get(serverId - 1);
    }

    /** Sends SIGKILL to these servers. */
    public void kill(IntStream serverIds) throws InterruptedException {
        List<Program> targets = serverIds.mapToObj(this::program).toList();
        for (Program program : targets) {
            program.kill();
        }
    }

    public void awaitServing() {
        serverIds().forEach(this::awaitServing);
    }

    void awaitServing(int serverId) {
        Waiting.until(
                "server " + serverId + " is serving",
                program(serverId)::output,
                () -> !program(serverId).running() || (!mode(serverId).isEmpty() && hasHttp(serverId)));
        if (!program(serverId).running()) {
            throw new AssertionError(
                    "server " + serverId + " has exited:\n" + program(serverId).output());
        }
    }

    /** The HTTP port opens after the client port. */
    private boolean hasHttp(int serverId) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), httpPort(serverId))) {
            return socket.isConnected();
        }
    }

    /** Polls until there is a leader, and returns its ID. */
    public int leader() {
        List<Integer> leaders = new ArrayList<>();
        Waiting.until("a leader is elected", () -> {
            leaders.clear();
            serverIds()
                    .filter(serverId -> program(serverId).running())
                    .filter(serverId -> mode(serverId).matches("leader|standalone"))
                    .forEach(leaders::add);
            return leaders.size() == 1;
        });
        return leaders.get(0);
    }

    /**
     * Returns the mode that {@code srvr} reports: leader, follower or standalone; empty if the server is not serving.
     */
    String mode(int serverId) {
        try {
            return fourLetterWord(serverId, "srvr")
                    .lines()
                    .filter(line -> line.startsWith("Mode: "))
                    .map(line -> line.substring("Mode: ".length()).strip())
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the response to a four-letter word. */
    String fourLetterWord(int serverId, String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), clientPort(serverId))) {
            socket.setSoTimeout((int) Waiting.DEADLINE.toMillis());
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        for (Program program : programs) {
            if (program != null) {
                program.close();
            }
        }
        peerProxies.values().forEach(FaultProxy::close);
    }
}
