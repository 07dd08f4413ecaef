package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An nginx or HAProxy process on a loopback port, in front of three servers. */
final class ReverseProxy implements AutoCloseable {
    /** Replaces Debian's main file, whose paths require root. */
    private static final String NGINX_MAIN = """
            daemon off;
            master_process off;
            pid nginx.pid;
            events {}
            http {
              gzip on;
              access_log off;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              scgi_temp_path scgi;
              uwsgi_temp_path uwsgi;
              %s
            }
            """;

    private final int port = Ports.free();
    private final Program process;

    /**
     * Starts a proxy, changing only the addresses and the directory in its configuration.
     *
     * @param tool {@code nginx} or {@code haproxy}
     * @param dir replaces {@code /etc/latchkey}
     */
    ReverseProxy(String tool, String configuration, Path dir, Cluster cluster) throws IOException {
        String local = configuration
                .replaceFirst(":?443", "127.0.0.1:" + port)
                .replace("a.example:8080", "127.0.0.1:" + cluster.httpPort(1))
                .replace("b.example:8080", "127.0.0.1:" + cluster.httpPort(2))
                .replace("c.example:8080", "127.0.0.1:" + cluster.httpPort(3))
                .replace("/etc/latchkey", dir.toString());
        boolean nginx = tool.equals("nginx");
        Path home = Files.createTempDirectory(dir, tool);
        String file = Files.writeString(home.resolve("conf"), nginx ? NGINX_MAIN.formatted(local) : local)
                .toString();
        String binary = Tools.require(tool).toString();
        // Without a connection limit, HAProxy allocates memory for every file descriptor that it may open.
        List<String> command = nginx
                ? List.of(binary, "-p", home.toString(), "-c", file)
                : List.of(binary, "-db", "-n", "200", "-f", file);
        process = Program.start(home.resolve(tool + ".log"), command, Map.of());
        Waiting.until(tool + " is listening", process::output, () -> !process.running() || isListening());
        assertThat(process.running()).as(process::output).isTrue();
    }

    /** Returns the guide's configuration for a proxy. */
    static String documented(String tool) throws IOException {
        Matcher block = Pattern.compile("(?s)```" + tool + "\n(.*?)```")
                .matcher(Files.readString(Repository.ROOT.resolve("docs/run/reverse-proxy.md")));
        assertThat(block.find()).as("the guide configures %s", tool).isTrue();
        return block.group(1);
    }

    private boolean isListening() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        }
    }

    String url() {
        return "https://localhost:" + port;
    }

    @Override
    public void close() {
        process.close();
    }
}
