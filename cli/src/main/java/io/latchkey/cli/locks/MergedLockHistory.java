package io.latchkey.cli.locks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.KeyName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The lock histories of several servers, each of which fills the gaps of the others. */
final class MergedLockHistory {
    private static final int PAGE_MAX = 1_000;

    private final int limit;
    private final NavigableMap<JsonNode, ObjectNode> holds = new TreeMap<>(
            Comparator.<JsonNode>comparingLong(hold -> hold.path("token").asLong())
                    .thenComparing(hold -> hold.path("path").asText())
                    .reversed());
    private final Set<Integer> servers = new TreeSet<>();
    private List<JsonNode> gaps = List.of();
    private long nowMs;
    private boolean more;

    MergedLockHistory(int limit) {
        this.limit = limit;
    }

    /** Queries one server after another until the history is complete. Fails only if none responds with a history. */
    static JsonNode fetch(List<ApiClient> clients, String address, int limit, Consumer<String> notes)
            throws InterruptedException {
        MergedLockHistory merged = new MergedLockHistory(limit);
        List<CliException> failures = new ArrayList<>();
        for (ApiClient client : clients) {
            try {
                merged.add(pages(client, address, limit));
                if (merged.isComplete()) {
                    return merged.json();
                }
            } catch (CliException e) {
                if (e instanceof AccessDeniedException && merged.servers.isEmpty()) {
                    throw e;
                }
                failures.add(e);
            }
        }
        if (merged.servers.isEmpty()) {
            throw failures.get(0);
        }
        failures.forEach(e -> notes.accept("skipped a server: " + e.getMessage()));
        return merged.json();
    }

    private static List<JsonNode> pages(ApiClient client, String address, int limit) throws InterruptedException {
        List<JsonNode> pages = new ArrayList<>();
        String cursor = "";
        for (int left = limit; left > 0; left -= PAGE_MAX) {
            JsonNode page = client.get(address + "&limit=" + Math.min(left, PAGE_MAX) + cursor);
            pages.add(page);
            if (!page.has("next")) {
                break;
            }
            cursor = "&before=" + KeyName.encode(page.path("next").asText());
        }
        return pages;
    }

    /** Adds the pages of one server. */
    void add(List<JsonNode> pages) {
        List<JsonNode> own = pages.stream()
                .flatMap(page -> page.path("gaps").valueStream())
                .distinct()
                .toList();
        gaps = servers.isEmpty() ? own : intersection(gaps, own);
        for (JsonNode page : pages) {
            page.path("servers").forEach(id -> servers.add(id.asInt()));
            page.path("holds").forEach(hold -> holds.merge(hold, (ObjectNode) hold, MergedLockHistory::combine));
            nowMs = page.path("nowMs").asLong();
        }
        more |= pages.getLast().has("next");
    }

    private boolean isComplete() {
        return gaps.isEmpty() && holds.values().stream().allMatch(hold -> hold.hasNonNull("durationMs"));
    }

    private static List<JsonNode> intersection(List<JsonNode> first, List<JsonNode> second) {
        Set<JsonNode> common = new LinkedHashSet<>();
        for (JsonNode a : first) {
            for (JsonNode b : second) {
                long fromMs =
                        Math.max(a.path("fromMs").asLong(), b.path("fromMs").asLong());
                long toMs = Math.min(a.path("toMs").asLong(), b.path("toMs").asLong());
                if (fromMs <= toMs) {
                    common.add(((ObjectNode) a).deepCopy().put("fromMs", fromMs).put("toMs", toMs));
                }
            }
        }
        return List.copyOf(common);
    }

    /** One server may have observed only the grant, and the other only the end. */
    private static ObjectNode combine(ObjectNode earlier, ObjectNode later) {
        boolean laterKnowsEnd = !later.path("outcome").asText().equals("UNKNOWN");
        ObjectNode result = laterKnowsEnd ? later : earlier;
        ObjectNode other = laterKnowsEnd ? earlier : later;
        if (!result.hasNonNull("startMs") && other.hasNonNull("startMs")) {
            for (String field : List.of("owner", "startMs", "waitMs", "durationMs")) {
                result.set(field, other.get(field));
            }
            if (result.hasNonNull("endMs") && !result.path("outcome").asText().equals("UNKNOWN")) {
                result.put(
                        "durationMs",
                        Math.max(
                                0,
                                result.path("endMs").asLong()
                                        - result.path("startMs").asLong()));
            }
        }
        return result;
    }

    JsonNode json() {
        ObjectNode json = ApiClient.object();
        servers.forEach(json.putArray("servers")::add);
        json.put("nowMs", nowMs).put("more", more || holds.size() > limit);
        holds.values().stream().limit(limit).forEach(json.putArray("holds")::add);
        json.putArray("gaps").addAll(gaps);
        return json;
    }
}
