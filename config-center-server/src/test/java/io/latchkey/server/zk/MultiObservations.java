package io.latchkey.server.zk;

import static io.latchkey.server.zk.Observation.observe;
import static io.latchkey.server.zk.Requests.EPHEMERAL;
import static io.latchkey.server.zk.Requests.OPEN;
import static io.latchkey.server.zk.Requests.SEQUENTIAL;
import static io.latchkey.server.zk.Requests.acl;
import static io.latchkey.server.zk.Requests.create;
import static io.latchkey.server.zk.Requests.exists;
import static io.latchkey.server.zk.Requests.get;
import static io.latchkey.server.zk.Requests.multi;
import static io.latchkey.server.zk.Requests.multiRead;

import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** Conformance cases for multi: effects, per-operation results and atomicity. */
final class MultiObservations {
    static final List<Observation> ALL = List.of(
            observe("an empty multi", "err 0, zxid step 1: []", multi()),
            observe("a create in a multi returns its path", "\n      1 /a", multi(createOp("/a"))),
            observe(
                    "two creates have one zxid",
                    "created by step 1",
                    multi(createOp("/a"), createOp("/a/b")),
                    exists("/a/b")),
            observe("later requests see earlier ones", "\n      1 /a/b", multi(createOp("/a"), createOp("/a/b"))),
            observe("a write in a multi returns the Stat", "versions 1 0 0", create("/a"), multi(setDataOp("/a", -1))),
            observe(
                    "two writes to one znode",
                    "versions 2 0 0",
                    create("/a"),
                    multi(setDataOp("/a", 0), setDataOp("/a", 1))),
            observe("a delete in a multi returns no body", "\n      2 ]", create("/a"), multi(deleteOp("/a"))),
            observe(
                    "a delete and a create of one path",
                    "\n      1 /a",
                    create("/a"),
                    multi(deleteOp("/a"), createOp("/a"))),
            observe("a successful check", "\n      13 ]", create("/a"), multi(Op.check("/a", 0))),
            observe("a check of any version", "\n      13 ]", create("/a"), multi(Op.check("/a", -1))),
            observe("a check of a wrong version", "\n      -1 -103", create("/a"), multi(Op.check("/a", 3))),
            observe("a check of a missing znode", "\n      -1 -101", multi(Op.check("/a", -1))),
            observe("a failed multi has no error in its header", "err 0, zxid step 1", multi(deleteOp("/a"))),
            observe("a multi whose only operation fails", "\n      -1 -101]", multi(deleteOp("/a"))),
            observe(
                    "results before the failed operation",
                    "\n      -1 0, \n      -1 -101",
                    multi(createOp("/a"), deleteOp("/b"))),
            observe(
                    "results after the failed operation",
                    "-1 -101, \n      -1 -2",
                    multi(deleteOp("/b"), createOp("/a"))),
            observe("a failed multi does nothing", "err -101", multi(createOp("/a"), deleteOp("/b")), exists("/a")),
            observe("a failed multi consumes one zxid", "created by step 2", multi(deleteOp("/b")), create("/a")),
            observe("a create of an existing znode", "\n      -1 -110", create("/a"), multi(createOp("/a"))),
            observe(
                    "a delete with children in a multi",
                    "\n      -1 -111",
                    create("/a"),
                    create("/a/b"),
                    multi(deleteOp("/a"))),
            observe(
                    "a delete of children first",
                    "\n      2 , \n      2 ]",
                    create("/a"),
                    create("/a/b"),
                    multi(deleteOp("/a/b"), deleteOp("/a"))),
            observe("a bad path in a multi", "\n      -1 -8", multi(createOp("a"))),
            observe("a bad scheme in a multi", "\n      -1 -114", multi(createOp("/a", acl(31, "nonsense", "x")))),
            observe("an empty ACL in a multi", "\n      -1 -114", multi(createOp("/a", List.of()))),
            observe("a null ACL in a multi", "err -5", multi(createOp("/a", null)))
                    .withKnownDifference("-1 -114", "A null ACL in a multi fails"),
            observe(
                    "a missing permission in a multi",
                    "\n      -1 -102",
                    create("/a", acl(1, "world", "anyone")),
                    multi(createOp("/a/b"))),
            observe(
                    "an ephemeral in a multi",
                    "owner session of client 0",
                    multi(Op.create("/a", null, OPEN, CreateMode.EPHEMERAL)),
                    exists("/a")),
            observe(
                    "a child of an ephemeral in a multi",
                    "\n      -1 -108",
                    create("/a", EPHEMERAL),
                    multi(createOp("/a/b"))),
            observe(
                    "sequence numbers in a multi",
                    "/q/a0000000000, \n      1 /q/a0000000001]",
                    create("/q"),
                    multi(sequentialOp(), sequentialOp())),
            observe(
                    "sequence numbers continue after a multi",
                    "/q/a0000000002",
                    create("/q"),
                    multi(sequentialOp(), sequentialOp()),
                    create("/q/a", SEQUENTIAL)),
            observe(
                    "a failed multi consumes no sequence number",
                    "/q/a0000000000",
                    create("/q"),
                    multi(sequentialOp(), deleteOp("/b")),
                    create("/q/a", SEQUENTIAL)),
            observe("a container in a multi", "err 0", multi(Op.create("/a", null, OPEN, CreateMode.CONTAINER))),
            observe(
                    "a TTL in a multi",
                    "err 0",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL, 60_000))),
            observe(
                    "a TTL of 0 in a multi",
                    "\n      -1 -8",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL.toFlag(), 0))),
            observe(
                    "a TTL that is too long in a multi",
                    "\n      -1 -8",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL.toFlag(), 1L << 40))),
            observe(
                    "a missing TTL in a multi",
                    "err -5",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL))),
            observe("a read in a multi", "err -5", create("/a"), multi(Op.getData("/a"))),
            // multiRead
            observe("an empty multiRead", "err 0", multiRead()),
            observe("data in a multiRead", "\n      4 [120]", create("/a", "x"), multiRead(Op.getData("/a"))),
            observe(
                    "children in a multiRead",
                    "\n      8 [b]",
                    create("/a"),
                    create("/a/b"),
                    multiRead(Op.getChildren("/a"))),
            observe("a missing znode in a multiRead", "\n      -1 -101", multiRead(Op.getData("/a"))),
            observe(
                    "a multiRead continues after an error",
                    "-1 -101, \n      4 [120]",
                    create("/a", "x"),
                    multiRead(Op.getData("/b"), Op.getData("/a"))),
            observe(
                    "an unreadable znode in a multiRead",
                    "\n      -1 -102",
                    create("/a", acl(30, "world", "anyone")),
                    multiRead(Op.getData("/a"))),
            observe("a write in a multiRead", "err -5, zxid start: body of 9", multiRead(createOp("/a")))
                    .withKnownDifference("err -5, zxid start: body of 0", "A multiRead that contains a write"),
            observe(
                    "a multi's data is visible afterwards",
                    "[120]",
                    create("/a"),
                    multi(setDataOp("/a", -1)),
                    get("/a")));

    private MultiObservations() {}

    private static Op createOp(String path) {
        return createOp(path, OPEN);
    }

    private static Op createOp(String path, @Nullable List<ACL> acl) {
        return Op.create(path, null, acl, CreateMode.PERSISTENT);
    }

    private static Op sequentialOp() {
        return Op.create("/q/a", null, OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
    }

    private static Op deleteOp(String path) {
        return Op.delete(path, -1);
    }

    private static Op setDataOp(String path, int version) {
        return Op.setData(path, new byte[] {'x'}, version);
    }
}
