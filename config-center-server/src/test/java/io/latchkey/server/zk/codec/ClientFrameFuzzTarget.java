package io.latchkey.server.zk.codec;

import io.latchkey.client.internal.session.ClientFrames;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.zab.codec.CodecFuzzTargets;
import io.latchkey.zab.codec.SubmissionFormat;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.testing.FuzzTarget;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.List;

/** Fuzz target for both directions of the client protocol. */
public final class ClientFrameFuzzTarget {
    private static final int FRAME_BYTES_MAX = 1 << 20;
    private static final int FRAGMENT_BYTES = 37;
    private static final Caller CALLER =
            new Caller(List.of(new Id("ip", "10.1.2.3"), new Id("digest", "ann:hash")), false);

    private ClientFrameFuzzTarget() {}

    public static FuzzTarget create() {
        return FuzzTarget.anyOf(
                new FuzzTarget(List.of(ClientFrames.connection()), ClientFrameFuzzTarget::readConnection),
                new FuzzTarget(
                        ClientFrames.requests(),
                        input -> input.length >= Integer.BYTES && readRequest(new FieldReader(input, 0, input.length))),
                new FuzzTarget(ClientFrames.responses(), ClientFrames::readResponses));
    }

    private static boolean readConnection(byte[] stream) {
        FrameParser parser = new FrameParser(new UnpooledByteBufAllocator(false), FRAME_BYTES_MAX);
        boolean connected = false;
        try {
            for (int at = 0; at < stream.length; at += FRAGMENT_BYTES) {
                parser.add(Unpooled.wrappedBuffer(stream, at, Math.min(FRAGMENT_BYTES, stream.length - at)));
                for (FieldReader in = parser.next(); in != null; in = parser.next()) {
                    if (connected) {
                        in.readInt(); // The xid.
                        RequestCodec.decode(in.readInt(), in, CodecFuzzTargets.SESSION, true);
                    } else {
                        ConnectFrame.decode(in);
                        connected = true;
                    }
                }
                parser.compact();
            }
            return connected;
        } catch (MalformedFrameException e) {
            return false;
        } finally {
            parser.release();
        }
    }

    private static boolean readRequest(FieldReader in) {
        ClientRequest request = RequestCodec.decode(in.readInt(), in, CodecFuzzTargets.SESSION, true);
        if (request instanceof ClientRequest.LockRequest lock) {
            lock.isFree(CodecFuzzTargets.TREE);
        }
        if (request instanceof ClientRequest.Ordered write) {
            replicate(write);
        }
        return !(request instanceof ClientRequest.RejectedRequest);
    }

    /** The codec leaves most validation to the leader. An exception on this path would stop a server. */
    private static void replicate(ClientRequest.Ordered write) {
        DataTree tree = CodecFuzzTargets.TREE;
        Session session = tree.session(CodecFuzzTargets.SESSION);
        Submission sent = new Submission(session.id(), session.attachment(), CALLER, write.note(), write.request());
        Submission received = SubmissionFormat.decode(SubmissionFormat.encode(sent));
        Preparer.Prepared prepared = new Preparer(List.of()).prepare(tree, tree.zxid() + 1, 1, 1, 2_000, received);
        tree.apply(tree.zxid() + 1, TxnFormat.decode(TxnFormat.encode(prepared.txn())));
    }
}
