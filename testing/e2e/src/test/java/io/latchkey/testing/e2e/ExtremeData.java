package io.latchkey.testing.e2e;

import static io.latchkey.testing.e2e.MemoryHarness.NAMESPACES;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Stored data that a short request expands, on a server whose data limit is nearly reached. */
record ExtremeData(MemoryHarness harness) {
    /** The namespace that requests write to. */
    static final String SCRATCH = "scratch";

    /** Each has the key {@link #KEY}. */
    static final List<String> NAMESPACE_NAMES = List.of("escaped", "drafts", "comments");

    static final String KEY = "k0";
    static final String REQUEST = "request";

    /** The release that deletes all large values of the namespace {@code escaped}. */
    static final int RELEASE = 7;

    /** Each is the only key of the namespace with the same name. */
    static final List<String> DOCUMENTS = List.of(
            "ordinary.yaml",
            "laughs.yaml",
            "aliased.yaml",
            "prefix.yaml",
            "documents.yaml",
            "names.properties",
            "placeholders.properties");

    private static final int LARGE_BYTES = 480_000;

    /** Leaves room for one value of the maximum size. */
    private static final int BALLAST_ZNODES = 6;

    void store() throws IOException {
        storeEscaped();
        call("PUT", "drafts/keys/" + KEY, "1");
        for (int i = 0; i < 20; i++) {
            call(
                    "PUT",
                    "drafts/drafts/k" + i + (i == 0 ? "" : "?request=" + request("drafts")),
                    "d".repeat(LARGE_BYTES));
        }
        for (int release = 0; release < 3; release++) {
            int first = 500 * release;
            call(
                    "POST",
                    "comments/releases",
                    changes(500, i -> JsonObject.of("key", "k" + (first + i), "value", "1"))
                            .put("comment", "c".repeat(2_000)));
        }
        for (String name : DOCUMENTS) {
            call("PUT", name + "/keys/" + name, ExtremeDocuments.text(name));
        }
    }

    /** JSON needs six bytes for each character of these values. A gray release, a rollout and drafts delete them. */
    private void storeEscaped() throws IOException {
        int keys = RELEASE - 1;
        IntFunction<JsonObject> deletion = i -> JsonObject.of("key", "k" + i, "delete", true);
        for (int i = 0; i < 2 * keys; i++) {
            if (i == keys) {
                call("POST", "escaped/releases", changes(keys, deletion));
            }
            call("PUT", "escaped/keys/k" + i % keys, "\0".repeat(LARGE_BYTES));
        }
        call("POST", "escaped/drafts", changes(keys, deletion));
        call("POST", "escaped/gray", changes(keys, deletion).put("percent", 50));
        String tomorrow = Instant.now().plus(Duration.ofDays(1)).toString();
        call("POST", "escaped/rollouts", changes(keys, deletion).put("at", tomorrow));
    }

    /** Returns the ID of the namespace's review request, or {@code none} if it has no drafts. */
    String request(String namespace) throws IOException {
        JsonArray drafts = call("GET", namespace + "/drafts", null).json().getJsonArray("drafts");
        return drafts.isEmpty() ? "none" : drafts.getJsonObject(0).getString(REQUEST);
    }

    void fillNearly() throws IOException {
        resetScratch();
        List<String> ballast = IntStream.range(0, BALLAST_ZNODES)
                .mapToObj(i -> "/api/v1/tree?path=/ballast" + i)
                .toList();
        for (String path : ballast) {
            assertThat(harness.call("PUT", path, "b".repeat(LARGE_BYTES)).status())
                    .isEqualTo(204);
        }
        harness.fill();
        for (String path : ballast) {
            assertThat(harness.call("DELETE", path, null).status()).isEqualTo(204);
        }
    }

    /** Frees what a request has stored, so that the next is not rejected before it has been processed completely. */
    void resetScratch() throws IOException {
        List<MemoryHarness.Response> steps = List.of(
                harness.call("DELETE", "/api/v1/tree?all=true&path=/config/" + SCRATCH, null),
                harness.call("PUT", NAMESPACES + SCRATCH, ""),
                harness.call("DELETE", NAMESPACES + SCRATCH + "?withSettings=true", null),
                harness.call("POST", "/api/v1/memory/free", JsonObject.of("namespace", SCRATCH, "oldVersions", true)),
                harness.call("PUT", NAMESPACES + SCRATCH + "/keys/" + KEY, "1"),
                harness.call(
                        "PUT",
                        NAMESPACES + SCRATCH + "/formats",
                        new JsonObject("{\"keys\": {\"*\": {\"schema\": {\"uniqueItems\": true}}}}")));
        // A server that is full, or a namespace that is absent or too large, rejects some of the steps.
        assertThat(steps).allMatch(step -> step.status() < 500);
    }

    private static JsonObject changes(int count, IntFunction<JsonObject> change) {
        return JsonObject.of(
                "changes",
                new JsonArray(IntStream.range(0, count).mapToObj(change).toList()));
    }

    private MemoryHarness.Response call(String method, String path, @Nullable Object body) throws IOException {
        MemoryHarness.Response response = harness.call(method, NAMESPACES + path, body);
        assertThat(response.status())
                .as(() -> path + ": " + response.body() + " " + harness)
                .isLessThan(300);
        return response;
    }
}
