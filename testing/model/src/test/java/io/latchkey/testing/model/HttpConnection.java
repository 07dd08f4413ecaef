package io.latchkey.testing.model;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A blocking HTTP/1.1 connection. The JDK's client would cost more CPU time than the server under test. */
final class HttpConnection implements AutoCloseable {
    private final int port;
    private Socket socket;
    private InputStream in;

    HttpConnection(int port) {
        this.port = port;
    }

    /** @param headers complete lines, each ending with CRLF */
    Response send(String method, String path, String headers, String body) {
        try {
            return readBody(open(method, path, headers, body));
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + path, e);
        }
    }

    /** Sends a request and returns the response headers, with the status code under the empty name. */
    Map<String, String> open(String method, String path, String headers, String body) throws IOException {
        if (socket == null) {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(ModelServer.TIMEOUT_SECONDS));
            in = new BufferedInputStream(socket.getInputStream());
        }
        String request = method + " " + path + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "Content-Length: "
                + body.length() + "\r\n\r\n" + body;
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        Map<String, String> head = new HashMap<>();
        head.put("", line().substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length()));
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = line.indexOf(':');
            head.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        return head;
    }

    /** Reads the body of an opened response. For an event stream, this blocks until the server ends it. */
    Response readBody(Map<String, String> head) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        if (head.containsKey("transfer-encoding")) {
            for (byte[] chunk = readChunk(); chunk.length > 0; chunk = readChunk()) {
                body.writeBytes(chunk);
            }
        } else {
            body.writeBytes(in.readNBytes(Integer.parseInt(head.getOrDefault("content-length", "0"))));
        }
        if ("close".equals(head.get("connection"))) {
            close();
        }
        return new Response(
                Integer.parseInt(head.get("")),
                head.getOrDefault("content-type", ""),
                head.getOrDefault("latchkey-ended-rollouts", ""),
                body.toByteArray());
    }

    /** Returns an empty array at the end of the body. */
    byte[] readChunk() throws IOException {
        byte[] chunk = in.readNBytes(Integer.parseInt(line(), 16));
        line();
        return chunk;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server closed the connection");
            } else if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }

    @Override
    public void close() {
        try {
            if (socket != null) {
                socket.close();
                socket = null;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
