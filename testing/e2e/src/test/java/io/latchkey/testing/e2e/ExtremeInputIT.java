package io.latchkey.testing.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.e2e.ExtremeRequests.Request;
import io.latchkey.testing.e2e.HttpRequests.Operation;
import io.latchkey.testing.e2e.RequestType.Sample;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends each operation in the OpenAPI document its widest, deepest and longest input, on the smallest documented heap
 * with the data limit nearly reached. The server must respond to each, and continue to serve other clients.
 *
 * <p>{@code -Dextreme.only=REGEX} selects the requests of the long test by operation and shape.
 */
@Tag("e2e")
class ExtremeInputIT {
    private static final int HEAP_MIB = 128;
    private static final int SHORT_BODY_BYTES = 1_000_000;
    private static final int LONG_BODY_BYTES = 4_000_000;

    /** JSON needs six bytes for each of them, so the responses of the polls together exceed the heap. */
    private static final int ESCAPED_VALUE_BYTES = 900_000;

    private static final int SLOW_POLLS = 50;

    /** Reads come first, because writes change the stored data. */
    private static final List<String> METHOD_ORDER = List.of("get", "post", "put", "delete");

    @Test
    void every_operation_has_extreme_input_for_each_parameter_and_for_its_body() throws IOException {
        HttpRequests api = new HttpRequests();
        Sample sample = new Sample(0, "name", "value", "token", "lease", 0);

        assertThat(api.operations()).isNotEmpty().allSatisfy(operation -> {
            List<String> shapes = new ExtremeRequests(api, operation, sample, LONG_BODY_BYTES, Map.of())
                    .all().stream().map(Request::shape).toList();
            assertThat(METHOD_ORDER).contains(operation.method());
            assertThat(operation.type()).as(operation.name()).isIn("", "application/json", "text/plain");
            assertThat(shapes).as(operation.name()).contains("maximum numbers");
            operation
                    .parameters()
                    .forEach(parameter -> assertThat(shapes).contains(parameter.getString("name") + ": longest"));
            assertThat(shapes.stream().anyMatch(shape -> shape.startsWith("body")))
                    .as(operation.name())
                    .isEqualTo(!operation.type().isEmpty());
        });
    }

    @Test
    void server_survives_requests_that_previously_exhausted_it(@TempDir Path dir) throws Exception {
        sendAll(
                dir,
                false,
                List.of(
                        "splitFile .*: list.yaml",
                        "joinKeys body.keys\\[\\d{5}].key: dotted json",
                        "compareProperties body.after: (colons|laughs).yaml",
                        "publishRelease body.changes\\[\\d\\d].key: deep",
                        "putKey body: tables.toml"));
    }

    /** Each poll encodes the change itself, but the server charges equal responses only once. */
    @Test
    void slow_polls_for_the_same_missed_change_share_one_response(@TempDir Path dir) throws Exception {
        List<Socket> polls = new ArrayList<>();
        try (MemoryHarness harness = new MemoryHarness(dir, 1, HEAP_MIB)) {
            harness.start();
            Sample before = harness.samples(0, 10).apply(0);
            String namespace = MemoryHarness.NAMESPACES + "missed";
            harness.call("PUT", namespace + "/keys/a", "\0".repeat(ESCAPED_VALUE_BYTES))
                    .json();
            String target = namespace + "/changes?after=" + before.zxid();

            for (int i = 0; i < SLOW_POLLS; i++) {
                Socket poll = new Socket();
                polls.add(poll);
                poll.setReceiveBufferSize(4_096);
                poll.setSoTimeout((int) Waiting.DEADLINE.toMillis());
                poll.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), harness.httpPort()));
                poll.getOutputStream().write(HttpRequests.request("GET", target, before.token(), "", ""));
                assertThat(new String(poll.getInputStream().readNBytes(12), ISO_8859_1))
                        .as("poll %d of %s", i, harness)
                        .isEqualTo("HTTP/1.1 200");
            }

            harness.assertHealthy();
        } finally {
            for (Socket poll : polls) {
                poll.close();
            }
        }
    }

    @Test
    @Tag("long")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void server_survives_the_extreme_input_of_every_operation(@TempDir Path dir) throws Exception {
        sendAll(dir, true, List.of(System.getProperty("extreme.only", "")));
    }

    private static void sendAll(Path dir, boolean withStoredData, List<String> selections) throws Exception {
        Predicate<String> selected =
                Pattern.compile(String.join("|", selections)).asPredicate();
        HttpRequests api = new HttpRequests();
        try (MemoryHarness harness = new MemoryHarness(dir, 1, HEAP_MIB)) {
            harness.start();
            ExtremeData data = new ExtremeData(harness);
            Map<String, String> reviewRequests = new HashMap<>();
            if (withStoredData) {
                data.store();
                for (String namespace : ExtremeData.NAMESPACE_NAMES) {
                    reviewRequests.put(namespace, data.request(namespace));
                }
            }
            data.fillNearly();
            ExtremeSender sender = new ExtremeSender(data, selected);
            if (withStoredData) {
                // Stored values stay readable on a full server.
                assertThat(harness.call("GET", "/spring/ordinary.yaml/default", null)
                                .json()
                                .encode())
                        .contains("service0.url");
                sender.send("adapters", adapterRequests(harness.samples(0, 10).apply(0)));
            }
            for (Operation operation : api.operations().stream()
                    .sorted(Comparator.comparingInt(each -> METHOD_ORDER.indexOf(each.method())))
                    .toList()) {
                Sample sample = harness.samples(0, 10).apply(0);
                int bodyBytesMax = acceptsLongBody(sender, operation, sample) ? LONG_BODY_BYTES : SHORT_BODY_BYTES;
                sender.send(
                        operation.name(),
                        new ExtremeRequests(api, operation, sample, bodyBytesMax, reviewRequests).all());
            }
            assertThat(sender.findings()).isEmpty();
            assertThat(selections)
                    .as("each selection matches a request")
                    .allMatch(each -> sender.sent().stream()
                            .anyMatch(Pattern.compile(each).asPredicate()));
            harness.assertHealthy();
            harness.assertBuffersReleased();
        }
    }

    private static boolean acceptsLongBody(ExtremeSender sender, Operation operation, Sample sample) {
        String head = new String(
                HttpRequests.request(operation, HttpRequests.target(operation, sample, Map.of()), sample, ""),
                ISO_8859_1);
        String announcement = "Expect: 100-continue\r\nContent-Length: " + LONG_BODY_BYTES;
        return operation.hasJsonBody()
                && sender.exchange(head.replace("Content-Length: 0", announcement)
                                        .getBytes(ISO_8859_1))
                                .status()
                        == 100;
    }

    /** The adapters for other configuration centers are not in the OpenAPI document. */
    private static List<Request> adapterRequests(Sample sample) {
        List<String> targets = new ArrayList<>();
        Stream.concat(
                        Stream.concat(ExtremeData.NAMESPACE_NAMES.stream(), ExtremeData.DOCUMENTS.stream()),
                        Stream.of(Sample.WIDE_NAMESPACE))
                .forEach(namespace -> targets.addAll(List.of(
                        "/spring/" + namespace + "/default",
                        "/spring/" + namespace + "/default/main/" + namespace,
                        "/apollo/configs/" + namespace + "/default/application",
                        "/apollo/configfiles/" + namespace + "/default/application",
                        "/nacos/v1/cs/configs?search=blur&dataId=&group=&pageSize=4&tenant=" + namespace,
                        "/nacos/v2/cs/history/configs?namespaceId=" + namespace)));
        return targets.stream()
                .map(target -> new Request(target, () -> HttpRequests.request("GET", target, sample.token(), "", "")))
                .toList();
    }
}
