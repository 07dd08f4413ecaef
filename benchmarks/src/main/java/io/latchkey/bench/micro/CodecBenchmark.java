package io.latchkey.bench.micro;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.OpCode;
import io.latchkey.server.zk.codec.ByteBufFieldWriter;
import io.latchkey.server.zk.codec.ClientRequest;
import io.latchkey.server.zk.codec.ReplyCodec;
import io.latchkey.server.zk.codec.RequestCodec;
import io.latchkey.zab.tree.Stat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataRequest;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Compares request decoding and response encoding with ZooKeeper's own records. */
public class CodecBenchmark extends MicroBenchmark {
    private static final String PATH = "/config/orders/pool.max";
    private static final int XID = 7;
    private static final long ZXID = 1L << 32;

    /** The value size. */
    @Param({"100", "1024"})
    public int bytes;

    private final Stat stat = new Stat(ZXID, ZXID, 1, 2, 3, 4, 5, 0, 100, 0, ZXID);
    private final ByteBuf out = Unpooled.buffer(2048);
    private final ReplyCodec replies = new ReplyCodec(new ByteBufFieldWriter(out));
    private byte[] data = new byte[0];
    private byte[] request = new byte[0];
    private ByteBuf requestBuffer = Unpooled.EMPTY_BUFFER;

    /** Encodes a setData request as a client sends it, without the length prefix. */
    @Setup
    public void encode() throws IOException {
        data = new byte[bytes];
        ByteArrayOutputStream to = new ByteArrayOutputStream();
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(new DataOutputStream(to));
        new RequestHeader(XID, OpCode.SET_DATA.type()).serialize(archive, "header");
        new SetDataRequest(PATH, data, -1).serialize(archive, "request");
        request = to.toByteArray();
        requestBuffer = Unpooled.wrappedBuffer(request);
    }

    /** Decodes the bytes into a request that can be submitted. */
    @Benchmark
    public ClientRequest decodeSetData() {
        FieldReader in = new FieldReader(requestBuffer.nioBuffer());
        in.readInt();
        return RequestCodec.decode(in.readInt(), in, 0, false);
    }

    /** Decodes the same bytes into ZooKeeper's records. */
    @Benchmark
    public SetDataRequest decodeSetDataByJute() throws IOException {
        BinaryInputArchive in = new BinaryInputArchive(new DataInputStream(new ByteArrayInputStream(request)));
        new RequestHeader().deserialize(in, "header");
        SetDataRequest decoded = new SetDataRequest();
        decoded.deserialize(in, "request");
        return decoded;
    }

    /** Encodes a getData response into an existing buffer. */
    @Benchmark
    public int encodeGetData() {
        out.clear();
        replies.data(XID, ZXID, data, stat);
        return out.writerIndex();
    }

    /** Encodes the same response with ZooKeeper's records. */
    @Benchmark
    public int encodeGetDataByJute() throws IOException {
        ByteArrayOutputStream to = new ByteArrayOutputStream(2048);
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(new DataOutputStream(to));
        new ReplyHeader(XID, ZXID, 0).serialize(archive, "header");
        new GetDataResponse(data, new org.apache.zookeeper.data.Stat(ZXID, ZXID, 1, 2, 3, 4, 5, 0, 100, 0, ZXID))
                .serialize(archive, "response");
        return to.size();
    }
}
