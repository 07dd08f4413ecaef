package io.latchkey.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Nacos 3 with its embedded database, started with the JVM options of its own {@code startup.sh}. That script cannot be
 * used, because it detaches the server and keeps its data inside the distribution.
 *
 * @param java the JVM's executable
 * @param distribution an unpacked Nacos distribution, which is not modified
 */
record NacosServers(Path java, Path distribution) implements ServerKind {
    /** Nacos derives its gRPC and Raft ports from the main port. */
    private static final List<Integer> PORT_OFFSETS = List.of(0, 1_000, 1_001, -1_000);

    /** The ports are below Linux's ephemeral range, so that no outgoing connection takes one during the slow start. */
    private static final int FIRST_PORT = 22_000;

    private static final int LAST_PORT = 22_900;
    private static final int PORT_STEP = 4;
    private static final int CONSOLE_OFFSET = 2;
    private static final int TIMEOUT_MS = 2_000;
    private static final String LOOPBACK = "127.0.0.1";

    static Path jarOf(Path distribution) {
        return distribution.resolve("target").resolve("nacos-server.jar");
    }

    @Override
    public List<Ports> freePorts(int nodes) throws IOException {
        List<Ports> ports = new ArrayList<>();
        for (int port = FIRST_PORT; port <= LAST_PORT && ports.size() < nodes; port += PORT_STEP) {
            int main = port;
            if (isFree(main + CONSOLE_OFFSET) && PORT_OFFSETS.stream().allMatch(offset -> isFree(main + offset))) {
                ports.add(new Ports(main, 0, 0, main + CONSOLE_OFFSET, 0));
            }
        }
        if (ports.size() < nodes) {
            throw new IOException("no free ports for Nacos between " + FIRST_PORT + " and " + LAST_PORT);
        }
        return ports;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    @Override
    public List<String> command(Path home, int index, List<Ports> ports) throws IOException {
        Path conf = Files.createDirectories(home.resolve("conf"));
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(distribution.resolve("conf"), Files::isRegularFile)) {
            for (Path file : files) {
                Files.copy(file, conf.resolve(file.getFileName()));
            }
        }
        Files.write(conf.resolve("application.properties"), settings(ports.get(index)), StandardOpenOption.APPEND);
        List<String> line = new ArrayList<>(List.of(java.toString()));
        if (ports.size() == 1) {
            line.addAll(List.of("-Xms512m", "-Xmx512m", "-Xmn256m", "-Dnacos.standalone=true"));
        } else {
            line.addAll(List.of("-Xms2g", "-Xmx2g", "-Xmn1g", "-XX:MetaspaceSize=128m", "-DembeddedStorage=true"));
            Files.write(
                    conf.resolve("cluster.conf"),
                    ports.stream().map(each -> LOOPBACK + ":" + each.clients()).toList());
        }
        line.addAll(List.of(
                "-Dnacos.deployment.type=merged",
                "-Dnacos.remote.grpc.listen.ip=" + LOOPBACK,
                "-Dnacos.home=" + home,
                "-Duser.home=" + home,
                "-Dloader.path=" + distribution.resolve("plugins").toAbsolutePath(),
                "-jar",
                jarOf(distribution).toAbsolutePath().toString(),
                "--spring.config.additional-location=file:" + conf + "/",
                "--logging.config=" + conf.resolve("nacos-logback.xml")));
        return line;
    }

    private static List<String> settings(Ports own) {
        // Nacos requires these secrets even though client authentication is disabled by default.
        String secret = "used-only-by-the-servers-of-this-benchmark";
        return List.of(
                "",
                "server.address=" + LOOPBACK,
                "nacos.inetutils.ip-address=" + LOOPBACK,
                "nacos.server.main.port=" + own.clients(),
                "nacos.console.port=" + own.http(),
                "nacos.core.auth.server.identity.key=bench",
                "nacos.core.auth.server.identity.value=" + secret,
                "nacos.core.auth.plugin.nacos.token.secret.key="
                        + Base64.getEncoder().encodeToString(secret.getBytes(StandardCharsets.US_ASCII)));
    }

    @Override
    public boolean serves(ServerProcess server) {
        String url = "http://" + LOOPBACK + ":" + server.address.getPort() + "/nacos/v3/admin/core/state/readiness";
        try {
            URLConnection connection = URI.create(url).toURL().openConnection();
            connection.setReadTimeout(TIMEOUT_MS);
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8).contains("\"code\":0");
            }
        } catch (IOException notServing) {
            return false;
        }
    }

    @Override
    public LoadGenerator open(List<InetSocketAddress> servers, Workload workload) {
        throw new IllegalArgumentException("Nacos is measured only with its own client, not with " + workload.name());
    }
}
