package io.latchkey.client.internal.session;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.ProtocolExtension;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads the pushes of one connection, which a server may split into fragments. Confined to the event loop. */
final class PushAssembler {
    private final Runnable sendReceipt;
    private @Nullable ByteArrayOutputStream partial;

    PushAssembler(Runnable sendReceipt) {
        this.sendReceipt = sendReceipt;
    }

    /** Returns null if the frame does not complete a push. */
    @Nullable
    PushedKeys read(FieldReader in, long zxid) {
        int id = in.readInt();
        int flags = in.readInt();
        if ((flags & ProtocolExtension.FRAGMENT) == 0) {
            throw new MalformedFrameException(
                    "the server pushes keys in a format that is no longer supported; upgrade the server");
        }
        int offset = in.readInt();
        byte[] bytes = in.readBuffer();
        byte[] cursor = in.readBuffer();
        // A server abandons the push of a subscription that has ended.
        ByteArrayOutputStream all = offset == 0 ? new ByteArrayOutputStream() : partial;
        if (bytes == null
                || all == null
                || offset != all.size()
                || offset > ServerConnection.FrameSplitter.FRAME_BYTES_MAX) {
            throw new MalformedFrameException("an unexpected push fragment at offset " + offset);
        }
        if ((flags & ProtocolExtension.RECEIPT) != 0) {
            sendReceipt.run();
        }
        all.writeBytes(bytes);
        partial = cursor == null ? all : null;
        return cursor == null
                ? null
                : PushedKeys.read(
                        id,
                        flags,
                        zxid,
                        new FieldReader(all.toByteArray(), 0, all.size()),
                        new String(cursor, StandardCharsets.UTF_8));
    }
}
