package io.latchkey.server.http.config;

import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.subscription.KeyEvent;
import io.latchkey.server.api.subscription.ResyncEvent;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ConfigMessages;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.JsonEncoder;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** Encodes server-sent events. An event's ID is the zxid up to which all changes have been sent. */
public final class EventFrames {
    private static final int RECONNECT_MS = 1_000;

    private EventFrames() {}

    /** Returns the first frame of a stream. */
    static Buffer hello() {
        return Buffer.buffer("retry: " + RECONNECT_MS + "\n: Latchkey\n\n");
    }

    /**
     * Encodes one transaction's changes to one namespace. Only the last event has an ID, so a client that disconnects
     * midway requests the whole transaction again.
     */
    static Buffer changes(List<KeyChange> changes, ConfigReader.Values values, long zxid) {
        Buffer frames = Buffer.buffer();
        for (int i = 0; i < changes.size(); i++) {
            KeyEvent event = event(changes.get(i), values);
            frames.appendString(event.value() == null ? "event: delete\n" : "event: put\n");
            if (i == changes.size() - 1) {
                frames.appendString("id: " + zxid + "\n");
            }
            frames.appendString("data: ")
                    .appendBuffer(JsonEncoder.encode(event))
                    .appendString("\n\n");
        }
        return frames;
    }

    static KeyEvent event(KeyChange change, ConfigReader.Values values) {
        EncodedValue content = EncodedValue.of(values.of(change));
        return new KeyEvent(
                ConfigMessages.version(change.key(), change.revision()), content.value(), content.encoding());
    }

    /**
     * Instructs the client to reload everything. The stream is complete from this zxid.
     *
     * @param replaced whether the data has been replaced since the client last saw it
     */
    static Buffer resync(long zxid, boolean replaced) {
        return Buffer.buffer("event: resync\nid: " + zxid + "\ndata: ")
                .appendBuffer(JsonEncoder.encode(new ResyncEvent(ApiJson.zxid(zxid), replaced)))
                .appendString("\n\n");
    }

    /** Returns the last frame of a stream whose caller has lost read permission. */
    public static Buffer accessDenied(ProblemException problem) {
        return Buffer.buffer("event: refused\ndata: ")
                .appendBuffer(JsonEncoder.encode(problem.problem()))
                .appendString("\n\n");
    }

    /** Returns a frame that only advances the ID, so that a reconnecting client has less to catch up. */
    static Buffer heartbeat(long zxid) {
        return Buffer.buffer(": alive\nid: " + zxid + "\n\n");
    }

    /** Returns a keep-alive frame. */
    public static Buffer keepAlive() {
        return Buffer.buffer(": alive\n\n");
    }

    /** Like {@link #notServing}, for a cluster that has lost the namespace. */
    static Buffer dataLost() {
        return Buffer.buffer(": waiting for a restore: the cluster has lost its data\n\n");
    }

    /** Returns a frame without an event or ID, for when the server is not serving. */
    static Buffer notServing() {
        return Buffer.buffer(": waiting for a leader\n\n");
    }
}
