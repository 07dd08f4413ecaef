package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.config.value.RemoteValues;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Divides the steps of a plan into releases that the server accepts. */
final class ReleaseParts {
    /** The maximum size of a release as the server counts it, including the copy of each value in the history. */
    private static final long BYTES_MAX = 3_000_000;

    private static final int BYTES_OF_KEY = 1_000;
    /** The maximum size of a request, including escapes or base64. */
    static final long BODY_MAX = 3_900_000;

    private ReleaseParts() {}

    /** Undoing this release would publish the previous values. */
    private static int largerValueBytes(ChangePlan.Step step) {
        byte[] value = step.value();
        RemoteValues.Value present = step.current();
        return Math.max(value == null ? 0 : value.length, present == null ? 0 : present.bytes().length);
    }

    static int utf8Length(JsonNode json) {
        return json.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    /** @param by the author and comment, which each key repeats */
    static List<List<ChangePlan.Step>> split(ChangePlan plan, Attribution by) {
        JsonNode note = by.body();
        List<List<ChangePlan.Step>> parts = new ArrayList<>();
        long noteBytes = 2L * (utf8Length(note.path("author")) + utf8Length(note.path("comment")));
        long bytes = 0;
        long body = 0;
        for (ChangePlan.Step step : plan.changes()) {
            long size = BYTES_OF_KEY + noteBytes + 6L * step.key().length() + 2L * largerValueBytes(step);
            long length = utf8Length(step.change().json());
            bytes += size;
            body += length;
            if (parts.isEmpty() || bytes > BYTES_MAX || body > BODY_MAX) {
                parts.add(new ArrayList<>());
                bytes = size;
                body = length;
            }
            parts.getLast().add(step);
        }
        return parts;
    }
}
