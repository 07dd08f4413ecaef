package io.latchkey.server.lock.history;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The encoding of the history files, as described in {@code docs/inside/data-files.md}. */
final class HistoryFormat {
    /** Starts each block, and includes the format version. UTF-8 never contains 0xFF, so text cannot imitate it. */
    private static final int MAGIC = 0xFF4C4801;

    private static final int HEADER_BYTES = 12;
    private static final int HOLD_FIXED_BYTES = 46;

    // A constant is stored as its index in these lists, so only append to them.
    private static final List<Hold.Mode> MODES = List.of(Hold.Mode.MUTEX, Hold.Mode.READER, Hold.Mode.WRITER);
    private static final List<Hold.Outcome> OUTCOMES = List.of(
            Hold.Outcome.HELD,
            Hold.Outcome.RELEASED,
            Hold.Outcome.SESSION_CLOSED,
            Hold.Outcome.SESSION_EXPIRED,
            Hold.Outcome.MAX_HOLD,
            Hold.Outcome.FORCED,
            Hold.Outcome.REMOVED,
            Hold.Outcome.UNKNOWN);

    private HistoryFormat() {}

    /** The content of the checkpoint file. */
    record Saved(Manifest manifest, Checkpoint checkpoint) {}

    static byte[] encode(Hold hold) {
        byte[] path = hold.path().getBytes(StandardCharsets.UTF_8);
        byte[] owner = hold.owner().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HOLD_FIXED_BYTES + path.length + owner.length)
                .putShort((short) path.length)
                .put(path)
                .putLong(hold.token())
                .putLong(hold.session())
                .putShort((short) owner.length)
                .put(owner)
                .put((byte) MODES.indexOf(hold.mode()))
                .putLong(hold.requestedMs())
                .putLong(hold.startMs())
                .putLong(hold.endMs())
                .put((byte) OUTCOMES.indexOf(hold.outcome()))
                .array();
    }

    private static Hold readHold(ByteBuffer in) {
        return new Hold(
                readText(in),
                in.getLong(),
                in.getLong(),
                readText(in),
                MODES.get(in.get()),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                OUTCOMES.get(in.get()));
    }

    private static String readText(ByteBuffer in) {
        byte[] text = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(text);
        return new String(text, StandardCharsets.UTF_8);
    }

    /** Returns a block whose payload is the concatenation of the parts. */
    static byte[] block(List<byte[]> parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        byte[] block = new byte[HEADER_BYTES + length];
        ByteBuffer out = ByteBuffer.wrap(block).putInt(MAGIC).putInt(length).putInt(0);
        parts.forEach(out::put);
        out.putInt(2 * Integer.BYTES, checksum(block, HEADER_BYTES, length));
        return block;
    }

    private static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    /** Returns the payload of the block at the offset, or null if no intact block starts there. */
    private static @Nullable ByteBuffer payload(byte[] file, int offset) {
        ByteBuffer in = ByteBuffer.wrap(file).position(offset);
        if (in.remaining() < HEADER_BYTES || in.getInt() != MAGIC) {
            return null;
        }
        int length = in.getInt();
        int expected = in.getInt();
        return length > 0 && length <= in.remaining() && checksum(file, in.position(), length) == expected
                ? in.slice(in.position(), length)
                : null;
    }

    /**
     * Reads the holds of a segment, and skips corrupt blocks.
     *
     * @param path the only lock whose holds are decoded, or null for all
     * @return the total size of the intact blocks
     */
    static int readHolds(byte[] file, @Nullable String path, Consumer<Hold> sink) {
        byte[] wanted = path == null ? null : path.getBytes(StandardCharsets.UTF_8);
        int intact = 0;
        int offset = 0;
        while (offset < file.length) {
            ByteBuffer payload = payload(file, offset);
            List<Hold> holds = payload == null ? null : parse(payload, in -> remainingHolds(in, wanted));
            if (payload == null || holds == null) {
                offset++;
            } else {
                holds.forEach(sink);
                offset += HEADER_BYTES + payload.limit();
                intact += HEADER_BYTES + payload.limit();
            }
        }
        return intact;
    }

    private static List<Hold> remainingHolds(ByteBuffer in, byte @Nullable [] path) {
        List<Hold> holds = new ArrayList<>();
        while (in.hasRemaining()) {
            int start = in.position();
            int pathBytes = Short.toUnsignedInt(in.getShort(start));
            int pathOffset = in.arrayOffset() + start + Short.BYTES;
            if (path == null || Arrays.equals(path, 0, path.length, in.array(), pathOffset, pathOffset + pathBytes)) {
                holds.add(readHold(in));
            } else {
                int ownerBytes = Short.toUnsignedInt(in.getShort(start + Short.BYTES + pathBytes + 2 * Long.BYTES));
                in.position(start + HOLD_FIXED_BYTES + pathBytes + ownerBytes);
            }
        }
        return holds;
    }

    /** Returns null if the payload is malformed despite its checksum, as one from a later release may be. */
    private static <T> @Nullable T parse(ByteBuffer payload, Function<ByteBuffer, T> parser) {
        try {
            return parser.apply(payload);
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
            return null;
        }
    }

    static byte[] encodeCheckpoint(Manifest manifest, Checkpoint checkpoint) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(manifest.segments().size());
        for (Segment segment : manifest.segments()) {
            out.writeUTF(segment.tier().name());
            out.writeLong(segment.number());
            out.writeInt(segment.bytes());
            out.writeLong(segment.fromMs());
            out.writeLong(segment.toMs());
        }
        out.writeInt(manifest.evictedMs().size());
        for (Map.Entry<Tier, Long> evicted : new TreeMap<>(manifest.evictedMs()).entrySet()) {
            out.writeUTF(evicted.getKey().name());
            out.writeLong(evicted.getValue());
        }
        out.writeInt(manifest.gaps().size());
        for (HistoryGap gap : manifest.gaps()) {
            out.writeLong(gap.fromMs());
            out.writeLong(gap.toMs());
            out.writeUTF(gap.reason().name());
        }
        out.writeLong(checkpoint.zxid());
        out.writeLong(checkpoint.digest());
        out.writeLong(checkpoint.timeMs());
        for (Hold hold : checkpoint.open()) {
            out.write(encode(hold));
        }
        return block(List.of(bytes.toByteArray()));
    }

    /** Returns null if the file is corrupt. */
    static @Nullable Saved decodeCheckpoint(byte[] file) {
        ByteBuffer payload = payload(file, 0);
        return payload == null ? null : parse(payload, HistoryFormat::readSaved);
    }

    private static Saved readSaved(ByteBuffer in) {
        List<Segment> segments = new ArrayList<>();
        for (int n = in.getInt(); n > 0; n--) {
            segments.add(
                    new Segment(Tier.valueOf(readText(in)), in.getLong(), in.getInt(), in.getLong(), in.getLong()));
        }
        Map<Tier, Long> evictedMs = new EnumMap<>(Tier.class);
        for (int n = in.getInt(); n > 0; n--) {
            evictedMs.put(Tier.valueOf(readText(in)), in.getLong());
        }
        List<HistoryGap> gaps = new ArrayList<>();
        for (int n = in.getInt(); n > 0; n--) {
            gaps.add(new HistoryGap(in.getLong(), in.getLong(), HistoryGap.Reason.valueOf(readText(in))));
        }
        return new Saved(
                new Manifest(segments, evictedMs, gaps),
                new Checkpoint(in.getLong(), in.getLong(), in.getLong(), remainingHolds(in, null)));
    }
}
