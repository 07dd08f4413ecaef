package io.latchkey.cli;

import io.latchkey.cli.support.HttpClients;
import io.latchkey.cli.support.Json;
import io.latchkey.server.ProcessContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs typical commands against a local stand-in for a server, so that the launcher script can record the classes that
 * they load and build its class data sharing archive from them. Their results do not matter.
 */
final class TrainingRun {
    /** The only argument of a training run. */
    static final String FLAG = "--training-run";

    /** Has the fields of the responses to {@code get}, {@code put} and {@code ls}, so that their records are loaded. */
    private static final String BODY = """
            {"namespace": "app", "key": "key", "version": 1, "kind": "PUT", "author": "", "comment": "", "timeMs": 1,
             "zxid": "1", "bytes": 5, "value": "value", "encoding": "utf-8", "changed": true, "namespaces": []}""";

    private static final String RESPONSE = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Type: application/json\r\n"
            + "Content-Length: " + BODY.length() + "\r\n\r\n" + BODY;

    private TrainingRun() {}

    /** Returns the context without the user's environment, whose servers and credentials must not be used. */
    static ProcessContext isolate(ProcessContext real) {
        return new ProcessContext(
                Map.of(),
                real.userName(),
                real.workingDirectory(),
                InputStream.nullInputStream(),
                real.relaunch(),
                real.onShutdown());
    }

    /** @param cli runs one command line */
    static void run(Consumer<String[]> cli) {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> serve(server));
            String address = "localhost:" + server.getLocalPort();
            for (String command : List.of("get app/key", "get app/key -o json", "put app/key value", "ls", "status")) {
                cli.accept((command + " --api " + address).split(" ", -1));
            }
            cli.accept(new String[] {"lock", "name", "--server", address, "--timeout", "200ms", "--", "true"});
            Json.mapper().valueToTree(Map.of("key", List.of("value")));
            HttpClients.withTls(Duration.ofSeconds(1), null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void serve(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.getInputStream().read();
                client.getOutputStream().write(RESPONSE.getBytes(StandardCharsets.US_ASCII));
                client.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                // The run is over, or a client rejected the response, as the lock client does.
            }
        }
    }
}
