package io.latchkey.server.webhook;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Derives events from the transitions of rollouts and scheduled releases. It reads the stored format of their records,
 * so that no package depends on the rollout package.
 */
final class RolloutEvents {
    private static final String ROLLOUTS = ReservedPath.ROLLOUTS + "/";

    /** The depth of {@code /latchkey/rollouts/NS/N}. Its children hold values. */
    private static final int RECORD_DEPTH = 4;

    private RolloutEvents() {}

    static List<WebhookEvent> of(DataTree before, List<Change> changes) {
        List<WebhookEvent> events = new ArrayList<>();
        for (Change change : changes) {
            ZNode written = change instanceof Change.Created created
                    ? created.node()
                    : change instanceof Change.DataChanged changed ? changed.node() : null;
            String path = change instanceof Change.OfNode node ? node.path() : "";
            if (written != null && path.startsWith(ROLLOUTS) && ZPath.depth(path) == RECORD_DEPTH) {
                JsonObject record = json(written);
                // Other writes to a record are bookkeeping.
                if (record.getInteger("eventCount", 0) > json(before.node(path)).getInteger("eventCount", 0)) {
                    addTransition(path, record, events);
                }
            }
        }
        return events;
    }

    private static JsonObject json(@Nullable ZNode node) {
        byte[] data = node == null ? null : node.data();
        return data == null ? new JsonObject() : new JsonObject(Buffer.buffer(data));
    }

    /** Omits the transition's {@code reason}, because an instance often quotes the value that it rejects. */
    private static void addTransition(String path, JsonObject record, List<WebhookEvent> events) {
        JsonArray transitions = record.getJsonArray("events");
        JsonObject last = transitions.getJsonObject(transitions.size() - 1);
        String transition = last.getString("type");
        EventType type = EventType.of("rollout." + transition.replace('-', '_'));
        if (type == null) {
            return; // The start and restart of a hold are not sent.
        }
        int number = Integer.parseInt(ZPath.name(path));
        JsonObject details = new JsonObject()
                .put("rollout", number)
                .put("step", last.getInteger("step"))
                .put("instances", last.getJsonArray("instances"));
        if (last.containsKey("cause")) {
            details.put("cause", last.getString("cause"));
        }
        List<String> keys = record.getJsonArray("keys").stream()
                .map(key -> ((JsonObject) key).getString("key"))
                .toList();
        String verb = transition.replace('-', ' ');
        String author = last.getString("author");
        // The event's text already names the author.
        String summary = last.getString("summary").equals("requested by " + author) ? verb : last.getString("summary");
        events.add(new WebhookEvent(
                type,
                ZPath.name(ZPath.parent(path)),
                "rollout " + number + " " + (summary.startsWith(verb) ? summary : verb + ", " + summary),
                author,
                record.getString("comment"),
                keys,
                keys.size(),
                details));
    }
}
