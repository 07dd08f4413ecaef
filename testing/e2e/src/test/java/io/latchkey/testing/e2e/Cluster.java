package io.latchkey.testing.e2e;

import io.latchkey.client.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One node or a few as processes of this machine, each configured by a file of its own. Nodes count from 1. */
public final class Cluster implements AutoCloseable {
    /** Who dies is missed at once; who is silent may be on a busy machine, and is not given up for it. */
    private static final String PATIENT_ENGINE = "syncLimitMs: 20000";

    private final Path dir;
    /** Of the ensemble at first; {@link #join} makes more. */
    private final int size;

    private final String clientSetting;
    private final String engineSettings;
    private final String httpSetting;
    private final List<Integer> clientPorts = new ArrayList<>();
    private final List<Integer> httpPorts = new ArrayList<>();
    private final List<Integer> peerPorts = new ArrayList<>();
    private final List<Program> programs = new ArrayList<>();

    /** Chooses ports and writes the configuration files; starts nothing. */
    Cluster(Path dir, int size) {
        this(dir, size, "", PATIENT_ENGINE, "");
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
        for (int node = 1; node <= size; node++) {
            write(configFile(node), yaml(node));
        }
    }

    private void choosePorts() {
        clientPorts.add(Ports.free());
        httpPorts.add(Ports.free());
        peerPorts.add(Ports.free());
        programs.add(null);
    }

    /** Starts one more that knows of itself and one that follows, and gives its number. It is no member yet. */
    int join() {
        int follower = nodes().filter(
                        node -> program(node).running() && mode(node).equals("follower"))
                .findFirst()
                .orElseThrow();
        choosePorts();
        int node = programs.size();
        write(configFile(node), yaml(node, IntStream.of(follower, node)));
        start(node);
        awaitServing(node);
        return node;
    }

    /** Starts them all and waits until they serve. */
    public static Cluster started(Path dir, int size) {
        return started(dir, size, "");
    }

    /** @param clientSetting one more line of the section {@code client}, for all nodes */
    static Cluster started(Path dir, int size, String clientSetting) {
        return started(dir, size, clientSetting, PATIENT_ENGINE);
    }

    /** @param engineSettings more of the section {@code engine}, as in {@code tickMs: 10, snapshotTxns: 1000} */
    static Cluster started(Path dir, int size, String clientSetting, String engineSettings) {
        return started(new Cluster(dir, size, clientSetting, engineSettings, ""));
    }

    /** @param httpSetting one more line of the section {@code http}, for all nodes */
    public static Cluster startedWithHttp(Path dir, int size, String httpSetting) {
        return started(new Cluster(dir, size, "", PATIENT_ENGINE, httpSetting));
    }

    /**
     * Starts servers with the shipped JVM options and this heap.
     *
     * @param clientSetting an additional line of the {@code client} section
     */
    public static Cluster startedWithHeap(Path dir, int size, String clientSetting, int heapMib) {
        Cluster cluster = new Cluster(dir, size, clientSetting, PATIENT_ENGINE, "");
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

    private String yaml(int node) {
        return yaml(node, nodes());
    }

    private String yaml(int node, IntStream known) {
        String peers = size == 1
                ? ""
                : "peers:\n  cluster: it\n  secret: not-a-secret-outside-tests\n  servers:\n"
                        + known.mapToObj(i -> "    " + i + ": 127.0.0.1:" + peerPorts.get(i - 1) + "\n")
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
                                node,
                                dataDir(node),
                                clientPort(node),
                                StockClients.SUPER_DIGEST,
                                clientSetting,
                                httpPort(node),
                                httpSetting,
                                node, // so that all numbers of loops occur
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

    public Path dataDir(int node) {
        return dir.resolve("data-" + node);
    }

    Path configFile(int node) {
        return dir.resolve("node-" + node + ".yaml");
    }

    public int clientPort(int node) {
        return clientPorts.get(node - 1);
    }

    int httpPort(int node) {
        return httpPorts.get(node - 1);
    }

    int peerPort(int node) {
        return peerPorts.get(node - 1);
    }

    int size() {
        return size;
    }

    public String server(int node) {
        return "127.0.0.1:" + clientPort(node);
    }

    public String api(int node) {
        return "http://127.0.0.1:" + httpPort(node);
    }

    public String servers() {
        return nodes().mapToObj(this::server).collect(Collectors.joining(","));
    }

    String apis() {
        return nodes().mapToObj(this::api).collect(Collectors.joining(","));
    }

    IntStream nodes() {
        return IntStream.rangeClosed(1, size);
    }

    void start(int node) {
        start(node, configFile(node));
    }

    void start(int node, Path config) {
        programs.set(
                node - 1,
                Program.latchkey(
                        dir.resolve("node-" + node + ".log"), List.of("server", "--config", config.toString())));
    }

    /** Starts all, each with so much heap, and waits until they serve. */
    void startAllWithHeap(int mib) {
        nodes().forEach(node -> startWithHeap(node, mib));
        awaitServing();
    }

    public void startWithHeap(int node, int mib) {
        programs.set(node - 1, Program.server(dir.resolve("node-" + node + ".log"), mib, configFile(node)));
    }

    /** @param section of the file, which begins with its name; from the next start on */
    public void configure(int node, String section) throws IOException {
        String name = section.substring(0, section.indexOf('\n') + 1);
        String before = Files.readString(configFile(node));
        write(configFile(node), before.replaceFirst("(?m)^" + name, section));
    }

    /** Kills one and starts it anew, with options that go before its file. */
    public void restart(int node, String... options) throws InterruptedException {
        program(node).kill();
        List<String> command =
                new ArrayList<>(List.of("server", "--config", configFile(node).toString()));
        command.addAll(List.of(options));
        programs.set(node - 1, Program.latchkey(dir.resolve("node-" + node + ".log"), command));
        awaitServing(node);
    }

    void startAll() {
        nodes().forEach(this::start);
        awaitServing();
    }

    /** Starts those that do not run, so that the next test finds all of them. */
    public void startMissing() {
        nodes().filter(node -> !program(node).running()).forEach(this::start);
        awaitServing();
    }

    Program program(int node) {
        return programs.get(node - 1);
    }

    /** SIGKILL to several at once. */
    public void kill(IntStream nodes) throws InterruptedException {
        List<Program> doomed = nodes.mapToObj(this::program).toList();
        for (Program program : doomed) {
            program.kill();
        }
    }

    public void awaitServing() {
        nodes().forEach(this::awaitServing);
    }

    void awaitServing(int node) {
        Waiting.until(
                "node " + node + " serves",
                program(node)::said,
                () -> !mode(node).isEmpty() && hasHttp(node));
    }

    /** Opened after the port of the clients. */
    private boolean hasHttp(int node) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), httpPort(node))) {
            return socket.isConnected();
        }
    }

    /** The node that leads, asked for until there is one. */
    public int leader() {
        List<Integer> leaders = new ArrayList<>();
        Waiting.until("somebody leads", () -> {
            leaders.clear();
            nodes().filter(node -> program(node).running())
                    .filter(node -> mode(node).matches("leader|standalone"))
                    .forEach(leaders::add);
            return leaders.size() == 1;
        });
        return leaders.get(0);
    }

    /** What {@code srvr} says of a node: leader, follower or standalone; empty when it does not serve. */
    String mode(int node) {
        try {
            return word(node, "srvr")
                    .lines()
                    .filter(line -> line.startsWith("Mode: "))
                    .map(line -> line.substring("Mode: ".length()).strip())
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            return "";
        }
    }

    /** The answer to a word of four letters. */
    String word(int node, String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), clientPort(node))) {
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
    }
}
