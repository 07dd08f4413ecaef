package io.latchkey.testing.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.latchkey.testing.e2e.ExtremeRequests.Request;
import io.latchkey.testing.e2e.RequestType.Sample;
import io.vertx.core.json.JsonObject;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sends extreme requests, and collects what goes wrong. It restarts a server that has exited, to find every cause. */
final class ExtremeSender {
    private static final int TIMEOUT_MS = 60_000;
    private static final int EXCERPT_BYTES = 300;
    private static final int LARGE_BYTES = 20_000;

    private static final int LARGE_BODY_BYTES = 1_000_000;

    /** A request below both of these needs too little memory to be worth repeating. */
    private static final int NOTABLE_MS = 150;

    private static final int NOTABLE_BYTES = 500_000;
    private static final int SLOW_MS = 500;

    /** More large bodies than this are rejected before they are read, and more slow requests would only take longer. */
    private static final int LARGE_CROWD = 3;

    private static final int SMALL_CROWD = 12;
    private static final int NO_RESPONSE = 0;
    private static final int TIMED_OUT = -1;
    private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: (\\d+)");

    private final ExtremeData data;
    private final MemoryHarness harness;
    private final Predicate<String> selected;
    private final List<String> findings = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();

    record Response(int status, String excerpt, long bytes, long elapsedMs) {}

    ExtremeSender(ExtremeData data, Predicate<String> selected) {
        this.data = data;
        this.harness = data.harness();
        this.selected = selected;
    }

    List<String> findings() {
        return findings;
    }

    /** Returns the operation and shape of each request. */
    List<String> sent() {
        return sent;
    }

    /** Sends each request alone, and then the slowest and the one with the largest response from several clients at once. */
    void send(String operation, List<Request> requests) throws IOException, InterruptedException {
        Map<Request, Response> responses = new LinkedHashMap<>();
        Map<Integer, Integer> statuses = new TreeMap<>();
        for (Request request : requests) {
            String name = operation + " " + request.shape();
            if (selected.test(name)) {
                byte[] bytes = request.bytes().get();
                Response response = exchange(bytes);
                sent.add(name);
                responses.put(request, response);
                statuses.merge(response.status(), 1, Integer::sum);
                check(name, response, false);
                cleanUp(bytes, response);
            }
        }
        if (!responses.isEmpty()) {
            System.out.println(operation + ": statuses " + statuses + " in "
                    + responses.values().stream().mapToLong(Response::elapsedMs).sum() + " ms");
        }
        for (Request request : Stream.<Comparator<Response>>of(
                        Comparator.comparingLong(Response::elapsedMs), Comparator.comparingLong(Response::bytes))
                .flatMap(order -> responses.entrySet().stream().max(Map.Entry.comparingByValue(order)).stream())
                .filter(each -> each.getValue().elapsedMs() > NOTABLE_MS
                        || each.getValue().bytes() > NOTABLE_BYTES)
                .map(Map.Entry::getKey)
                .distinct()
                .toList()) {
            Response alone = Objects.requireNonNull(responses.get(request));
            System.out.println("  repeating " + request.shape() + ": " + alone);
            byte[] bytes = request.bytes().get();
            int clients = bytes.length > LARGE_BODY_BYTES || alone.elapsedMs() > SLOW_MS ? LARGE_CROWD : SMALL_CROWD;
            sendConcurrently(operation + " " + request.shape() + ", concurrently", bytes, clients);
        }
    }

    private void sendConcurrently(String name, byte[] request, int clients) throws IOException, InterruptedException {
        List<CompletableFuture<Response>> crowd = Stream.generate(
                        () -> CompletableFuture.supplyAsync(() -> exchange(request), task -> new Thread(task).start()))
                .limit(clients)
                .toList();
        String bystanders = serveOtherClients();
        List<Response> responses = crowd.stream().map(CompletableFuture::join).toList();
        if (!bystanders.isEmpty()) {
            report(name + ": another client received " + bystanders);
        }
        for (Response response : responses) {
            check(name, response, true);
        }
        cleanUp(
                request,
                responses.stream()
                        .min(Comparator.comparingInt(Response::status))
                        .orElseThrow());
    }

    /** Returns the failure of a lease renewal, a read or a preview, or an empty string. */
    private String serveOtherClients() {
        String namespace = MemoryHarness.NAMESPACES + Sample.READ_NAMESPACE;
        try {
            harness.samples(0, 0);
            harness.call("GET", namespace + "/keys", null).json();
            harness.call("POST", namespace + "/property-changes", JsonObject.of("key", "a.yaml", "after", "a: 1"))
                    .json();
            return "";
        } catch (IOException | AssertionError e) {
            return e.toString().lines().limit(2).toList().toString();
        }
    }

    private void check(String name, Response response, boolean concurrent) throws InterruptedException {
        // The server can reset an upload that it has no memory for, before the client reads its response.
        boolean unanswered = response.status() == TIMED_OUT || (response.status() == NO_RESPONSE && !concurrent);
        boolean unexplained = response.status() == 413 && !response.excerpt().matches("(?s).*\"detail\":.*\\d.*");
        // The adapters report a stored file that exceeds the limits as malformed.
        boolean failed = response.status() == 500 && !response.excerpt().contains("problem:malformed");
        if (unanswered || unexplained || failed) {
            report(name + ": " + response);
        }
        if (response.status() == NO_RESPONSE
                && exchange(HttpRequests.request("GET", "/livez", "", "", "")).status() == NO_RESPONSE) {
            report(name + ": the server exited");
            harness.restart();
        }
    }

    private void report(String finding) {
        System.out.println("FINDING " + finding);
        findings.add(finding);
    }

    private void cleanUp(byte[] request, Response response) throws IOException {
        if (request.length > LARGE_BYTES && request[0] == 'P' && response.status() / 100 == 2) {
            data.resetScratch();
        }
    }

    /** Reads the body only if it has a length, because a stream of events does not end. */
    Response exchange(byte[] request) {
        long start = System.nanoTime();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), harness.httpPort())) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(request);
            InputStream in = new BufferedInputStream(socket.getInputStream());
            String head = readHead(in);
            Matcher declared = LENGTH.matcher(head);
            long length = declared.find() ? Long.parseLong(declared.group(1)) : 0;
            byte[] excerpt = in.readNBytes((int) Math.min(length, EXCERPT_BYTES));
            in.skipNBytes(length - excerpt.length);
            int status = Integer.parseInt(head.substring(9, 12));
            return new Response(
                    status,
                    status < 400 ? "" : new String(excerpt, ISO_8859_1),
                    length,
                    (System.nanoTime() - start) / 1_000_000);
        } catch (IOException e) {
            return new Response(e instanceof SocketTimeoutException ? TIMED_OUT : NO_RESPONSE, e.toString(), 0, 0);
        }
    }

    private static String readHead(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the server closed the connection");
            }
            head.append((char) next);
        }
        return head.toString();
    }
}
