package io.latchkey.server.zk;

import io.latchkey.protocol.OpCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;
import org.jspecify.annotations.Nullable;

/** Short factory methods for the requests in conformance cases. */
final class Requests {
    static final int PERSISTENT = 0;
    static final int EPHEMERAL = 1;
    static final int SEQUENTIAL = 2;
    static final int EPHEMERAL_SEQUENTIAL = 3;
    static final int CONTAINER = 4;
    static final int TTL = 5;
    static final int TTL_SEQUENTIAL = 6;
    static final List<ACL> OPEN = ZooDefs.Ids.OPEN_ACL_UNSAFE;

    private Requests() {}

    static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    static List<ACL> acl(int permissions, String scheme, String id) {
        return List.of(new ACL(permissions, new Id(scheme, id)));
    }

    static Command create(@Nullable String path) {
        return create(path, PERSISTENT);
    }

    static Command create(@Nullable String path, int flags) {
        return Command.of(OpCode.CREATE2, new CreateRequest(path, new byte[0], OPEN, flags));
    }

    static Command create(String path, @Nullable String data) {
        return Command.of(OpCode.CREATE2, new CreateRequest(path, bytes(data), OPEN, PERSISTENT));
    }

    static Command create(String path, @Nullable List<ACL> acl) {
        return Command.of(OpCode.CREATE2, new CreateRequest(path, new byte[0], acl, PERSISTENT));
    }

    static Command createTtl(String path, int flags, long ttlMs) {
        return Command.of(OpCode.CREATE_TTL, new CreateTTLRequest(path, new byte[0], OPEN, flags, ttlMs));
    }

    static Command delete(String path) {
        return delete(path, -1);
    }

    static Command delete(String path, int version) {
        return Command.of(OpCode.DELETE, new DeleteRequest(path, version));
    }

    static Command set(String path, @Nullable String data) {
        return set(path, data, -1);
    }

    static Command set(String path, @Nullable String data, int version) {
        return Command.of(OpCode.SET_DATA, new SetDataRequest(path, bytes(data), version));
    }

    static Command exists(@Nullable String path) {
        return Command.of(OpCode.EXISTS, new ExistsRequest(path, false));
    }

    static Command get(@Nullable String path) {
        return Command.of(OpCode.GET_DATA, new GetDataRequest(path, false));
    }

    static Command children(String path) {
        return Command.of(OpCode.GET_CHILDREN, new GetChildrenRequest(path, false));
    }

    static Command children2(String path) {
        return Command.of(OpCode.GET_CHILDREN2, new GetChildren2Request(path, false));
    }

    static Command watchExists(String path) {
        return Command.of(OpCode.EXISTS, new ExistsRequest(path, true));
    }

    static Command watchData(String path) {
        return Command.of(OpCode.GET_DATA, new GetDataRequest(path, true));
    }

    static Command watchChildren(String path) {
        return Command.of(OpCode.GET_CHILDREN2, new GetChildren2Request(path, true));
    }

    static Command count(String path) {
        return Command.of(OpCode.GET_ALL_CHILDREN_NUMBER, new GetAllChildrenNumberRequest(path));
    }

    static Command ephemerals(String prefix) {
        return Command.of(OpCode.GET_EPHEMERALS, new GetEphemeralsRequest(prefix));
    }

    static Command sync(String path) {
        return Command.of(OpCode.SYNC, new SyncRequest(path));
    }

    static Command getAcl(String path) {
        return Command.of(OpCode.GET_ACL, new GetACLRequest(path));
    }

    static Command setAcl(String path, @Nullable List<ACL> acl) {
        return setAcl(path, acl, -1);
    }

    static Command setAcl(String path, @Nullable List<ACL> acl, int version) {
        return Command.of(OpCode.SET_ACL, new SetACLRequest(path, acl, version));
    }

    static Command auth(String scheme, String credentials) {
        return Command.of(OpCode.AUTH, new AuthPacket(0, scheme, bytes(credentials)));
    }

    static Command whoAmI() {
        return Command.of(OpCode.WHO_AM_I);
    }

    static Command closeSession() {
        return Command.of(OpCode.CLOSE_SESSION);
    }

    static Command multi(Op... ops) {
        return Command.of(OpCode.MULTI, new MultiOperationRecord(List.of(ops)));
    }

    static Command multiRead(Op... ops) {
        return Command.of(OpCode.MULTI_READ, new MultiOperationRecord(List.of(ops)));
    }

    /** @param mode 0 persistent, 1 recursive */
    static Command addWatch(String path, int mode) {
        return Command.of(OpCode.ADD_WATCH, new AddWatchRequest(path, mode));
    }

    /** @param type 1 children, 2 data, 3 any, 4 persistent, 5 recursive */
    static Command checkWatches(String path, int type) {
        return Command.of(OpCode.CHECK_WATCHES, new CheckWatchesRequest(path, type));
    }

    /** @param type as for {@link #checkWatches} */
    static Command removeWatches(String path, int type) {
        return Command.of(OpCode.REMOVE_WATCHES, new RemoveWatchesRequest(path, type));
    }
}
