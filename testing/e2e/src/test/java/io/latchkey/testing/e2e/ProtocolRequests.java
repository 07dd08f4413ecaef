package io.latchkey.testing.e2e;

import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.testing.e2e.RequestType.Sample;
import io.latchkey.zab.tree.CreateMode;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Encodes every request of the client protocol. The switch is exhaustive, so a new {@link OpCode} must be added here. */
final class ProtocolRequests {
    private static final String CONFIG = "/config/" + Sample.READ_NAMESPACE;
    private static final String LARGE = CONFIG + "/" + Sample.LARGE_KEY;
    private static final int SESSION_MS = 300_000;
    private static final int ALL_PERMISSIONS = 31;
    private static final int PERSISTENT_WITH_TTL = 5;
    private static final int AUTH_XID = -4;
    private static final int BATCH = 20;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(bytes);

    private ProtocolRequests() {}

    static List<RequestType> all() {
        return Stream.of(OpCode.values())
                .map(op -> new RequestType(op.name(), false, sample -> request(op, sample)))
                .toList();
    }

    /** Opens a session that may use Latchkey's extensions, and authenticates as the super user. */
    static byte[] handshake() throws IOException {
        ProtocolRequests connect = new ProtocolRequests();
        connect.ints(0)
                .int64(0)
                .ints(SESSION_MS)
                .int64(0)
                .text("\0".repeat(16))
                .flag(false)
                .ints(ProtocolExtension.MAGIC, ProtocolExtension.VERSION, 0);
        ProtocolRequests auth = new ProtocolRequests()
                .ints(AUTH_XID, OpCode.AUTH.type(), 0)
                .text("digest")
                .text("super:secret");
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.write(connect.frame());
        both.write(auth.frame());
        return both.toByteArray();
    }

    private static byte[] request(OpCode op, Sample sample) throws IOException {
        return new ProtocolRequests()
                .ints(sample.number() + 1, op.type())
                .body(op, sample)
                .frame();
    }

    private ProtocolRequests body(OpCode op, Sample s) throws IOException {
        String path = "/" + s.name();
        String key = "/config/" + s.writeNamespace() + "/" + s.name();
        String filled = "/config/" + s.writeNamespace() + "/fill" + s.number();
        String entry = "_c_" + s.number() + "-lock-";
        return switch (op) {
            case CREATE ->
                text(s.number() % 2 == 0 ? path : key).text(s.value()).openAcl().ints(s.number() / 2 % 4);
            case CREATE2 -> text(path).text("").acl(s.value()).ints(0);
            case CREATE_CONTAINER ->
                text(path).text(s.number() % 2 == 0 ? "" : s.value()).openAcl().ints(CreateMode.CONTAINER.flags());
            case CREATE_TTL ->
                text(path).text(s.value()).openAcl().ints(PERSISTENT_WITH_TTL).int64(SESSION_MS);
            case DELETE, CHECK -> text(filled).ints(-1);
            case SET_DATA ->
                text("/config/" + s.writeNamespace() + "/fill" + s.number() % Sample.WRITE_NAMESPACES)
                        .text(s.number() + s.value())
                        .ints(-1);
            case SET_ACL -> text(filled).acl(s.value()).ints(-1);
            case EXISTS -> text(path).flag(true);
            case GET_DATA -> text(LARGE).flag(true);
            case GET_CHILDREN, GET_CHILDREN2 -> text("/").flag(true);
            case GET_ACL, GET_ALL_CHILDREN_NUMBER, GET_EPHEMERALS -> text("/");
            case SYNC -> text(path);
            case PING, WHO_AM_I, CLOSE_SESSION -> this;
            case MULTI ->
                batch(
                        OpCode.CREATE,
                        i -> text(path + "-" + i)
                                .text(s.text(s.value().length() / BATCH))
                                .openAcl()
                                .ints(0));
            case MULTI_READ -> batch(OpCode.GET_DATA, i -> text(LARGE).flag(false));
            case RECONFIG -> ints(-1).text(s.value()).ints(-1).int64(-1); // names no valid server to remove
            case ADD_WATCH -> text(s.number() % BATCH == 0 ? "/" : path).ints(s.number() % BATCH == 0 ? 1 : 0);
            case CHECK_WATCHES, REMOVE_WATCHES -> text(path).ints(3);
            case SET_WATCHES -> int64(Long.MAX_VALUE).ints(0).paths(path).ints(0);
            case SET_WATCHES2 -> int64(Long.MAX_VALUE).ints(0, 0, 0).paths(path).paths(path + "r");
            case AUTH -> ints(0).text("digest").text(s.name() + s.text(10_000) + ":password");
            case SASL -> text(s.value());
            case ACQUIRE ->
                ints(0).openAcl()
                        .ints(1)
                        .text("/locks" + path)
                        .ints(1)
                        .text(entry)
                        .text(s.value());
            case TAKE_PERMITS ->
                ints(0).openAcl()
                        .text("/locks" + path + "/locks")
                        .ints(2)
                        .text(entry)
                        .text(s.value())
                        .ints(BATCH, BATCH);
            case REJOIN -> paths("/locks" + path);
            case NOTED ->
                text("author")
                        .text(s.text(2_000))
                        .ints(OpCode.CREATE.type())
                        .text(key)
                        .text(s.value())
                        .openAcl()
                        .ints(0);
            case FOLLOW ->
                ints(s.number())
                        .text(CONFIG)
                        .int64(-1)
                        .int64(s.name().hashCode())
                        .text("app")
                        .text(s.text(1_500))
                        .ints(0)
                        .flag(false)
                        .ints(0)
                        .text("");
            case TAKEN ->
                ints(0).int64(1).ints(1).text(Sample.LARGE_KEY).ints(1).text(s.value());
            case UNFOLLOW -> ints(s.number());
        };
    }

    /** The request that must precede requests of this type on a connection for them to have an effect; empty for none. */
    static byte[] prerequisite(RequestType type, Sample sample) throws IOException {
        boolean follows = type.name().equals(OpCode.TAKEN.name()) || type.name().equals(OpCode.UNFOLLOW.name());
        return follows ? request(OpCode.FOLLOW, new Sample(0, sample.name(), "", "", "", 0)) : new byte[0];
    }

    private interface Part {
        void write(int index) throws IOException;
    }

    private ProtocolRequests batch(OpCode op, Part part) throws IOException {
        for (int i = 0; i < BATCH; i++) {
            ints(op.type()).flag(false).ints(-1);
            part.write(i);
        }
        return ints(-1).flag(true).ints(-1);
    }

    private ProtocolRequests paths(String prefix) throws IOException {
        ints(BATCH);
        for (int i = 0; i < BATCH; i++) {
            text(prefix + "-" + i);
        }
        return this;
    }

    private ProtocolRequests openAcl() throws IOException {
        return ints(1, ALL_PERMISSIONS).text("world").text("anyone");
    }

    private ProtocolRequests acl(String user) throws IOException {
        return ints(2, ALL_PERMISSIONS)
                .text("world")
                .text("anyone")
                .ints(ALL_PERMISSIONS)
                .text("digest")
                .text(user + ":hash");
    }

    private ProtocolRequests ints(int... values) throws IOException {
        for (int value : values) {
            out.writeInt(value);
        }
        return this;
    }

    private ProtocolRequests int64(long value) throws IOException {
        out.writeLong(value);
        return this;
    }

    private ProtocolRequests flag(boolean value) throws IOException {
        out.writeBoolean(value);
        return this;
    }

    private ProtocolRequests text(String value) throws IOException {
        byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
        out.writeInt(encoded.length);
        out.write(encoded);
        return this;
    }

    private byte[] frame() {
        return ByteBuffer.allocate(Integer.BYTES + bytes.size())
                .putInt(bytes.size())
                .put(bytes.toByteArray())
                .array();
    }
}
