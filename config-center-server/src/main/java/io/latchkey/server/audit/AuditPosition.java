package io.latchkey.server.audit;

import io.latchkey.server.security.authz.RequestAttribution;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The position of the last audit record delivered to a sink. It is stored as that record's own line, so a file of
 * records encodes its own position.
 *
 * @param number {@link #UNKNOWN} in lines written by earlier releases
 */
record AuditPosition(long timeMs, long zxid, long number) {
    /** The position before any record has been delivered. */
    static final AuditPosition START = new AuditPosition(0, 0, -1);

    private static final long UNKNOWN = -2;

    static AuditPosition of(AuditRecord record) {
        return new AuditPosition(record.timeMs(), record.zxid(), record.number());
    }

    /** Parses a line, or returns null if it is not a record. */
    static @Nullable AuditPosition parse(String line) {
        try {
            JsonObject json = new JsonObject(Buffer.buffer(line));
            Long timeMs = json.getLong("timeMs");
            String zxid = json.getString("zxid");
            return timeMs == null || zxid == null
                    ? null
                    : new AuditPosition(timeMs, Long.parseLong(zxid), json.getLong("number", UNKNOWN));
        } catch (DecodeException | ClassCastException | NumberFormatException e) {
            return null;
        }
    }

    boolean isBefore(AuditPosition other) {
        return zxid != other.zxid ? zxid < other.zxid : number < other.number;
    }

    /**
     * Returns whether the record follows this position. Numbers may repeat after a restore from backup, but zxids never
     * do.
     */
    boolean isBefore(long recordZxid, long recordNumber) {
        return recordZxid > zxid || (recordZxid == zxid && number != UNKNOWN && recordNumber > number);
    }

    /** Returns a record that reports the gap before {@code next}, or null if there is no gap. */
    @Nullable
    AuditRecord gapRecordBefore(AuditRecord next) {
        long from = number + 1;
        if (number == UNKNOWN || next.number() <= from) {
            return null;
        }
        long to = next.number() - 1;
        String records = from == to ? "record " + from + " is" : "records " + from + " to " + to + " are";
        return new AuditRecord(
                next.timeMs(),
                next.zxid(),
                to,
                AuditRecord.buildFields(
                        RequestAttribution.SERVER,
                        "miss",
                        "audit trail",
                        records + " no longer retained",
                        "written " + (timeMs == 0 ? "" : "after " + Instant.ofEpochMilli(timeMs) + " and ") + "before "
                                + Instant.ofEpochMilli(next.timeMs())));
    }
}
