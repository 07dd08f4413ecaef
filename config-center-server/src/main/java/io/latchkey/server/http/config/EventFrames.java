package io.latchkey.server.http.config;

import io.latchkey.server.config.KeyChange;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The frames of event streams. The id of an event is a zxid: everything up to that transaction has been told. */
public final class EventFrames {
    private static final int RECONNECT_MS = 1_000;

    private EventFrames() {}

    /** The beginning of a stream. */
    static Buffer hello() {
        return Buffer.buffer("retry: " + RECONNECT_MS + "\n: Latchkey\n\n");
    }

    /**
     * All changes that one transaction made in one namespace. Only the last one has an id: a client that disconnects in
     * between does not have the whole transaction, and must ask for it again.
     */
    static Buffer changes(List<KeyChange> changes, long zxid) {
        Buffer frames = Buffer.buffer();
        for (int i = 0; i < changes.size(); i++) {
            KeyChange change = changes.get(i);
            byte[] value = change.value();
            JsonObject data = ApiJson.change(change.key(), change.revision());
            frames.appendString(value == null ? "event: delete\n" : "event: put\n");
            if (value != null) {
                ApiJson.putBytes(data, "value", value);
            }
            if (i == changes.size() - 1) {
                frames.appendString("id: " + zxid + "\n");
            }
            frames.appendString("data: ").appendBuffer(data.toBuffer()).appendString("\n\n");
        }
        return frames;
    }

    /**
     * Tells the client to read everything again. From this zxid on, the stream is complete.
     *
     * @param replaced whether other data are there now than the client has been told of
     */
    static Buffer resync(long zxid, boolean replaced) {
        return Buffer.buffer("event: resync\nid: " + zxid + "\ndata: {\"zxid\":\"" + zxid + "\""
                + (replaced ? ",\"replaced\":true" : "") + "}\n\n");
    }

    /** The last frame of a stream whose reader is no longer allowed to read. */
    public static Buffer refused(ProblemException problem) {
        return Buffer.buffer("event: refused\ndata: ")
                .appendBuffer(problem.toJson().toBuffer())
                .appendString("\n\n");
    }

    /** No event, but a newer id: so a client that comes back has missed fewer transactions. */
    static Buffer beat(long zxid) {
        return Buffer.buffer(": alive\nid: " + zxid + "\n\n");
    }

    /** No event; only shows that the stream is alive. */
    public static Buffer alive() {
        return Buffer.buffer(": alive\n\n");
    }

    /** No event and no id, since the server does not serve now. */
    static Buffer waiting() {
        return Buffer.buffer(": waiting for a leader\n\n");
    }
}
