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
            observe("a multi of nothing", "err 0, zxid step 1: []", multi()),
            observe("a create in a multi tells its path", "\n      1 /a", multi(createOp("/a"))),
            observe(
                    "two creates have one zxid",
                    "created by step 1",
                    multi(createOp("/a"), createOp("/a/b")),
                    exists("/a/b")),
            observe("later requests see earlier ones", "\n      1 /a/b", multi(createOp("/a"), createOp("/a/b"))),
            observe("a write in a multi tells the Stat", "versions 1 0 0", create("/a"), multi(setDataOp("/a", -1))),
            observe(
                    "two writes to one node",
                    "versions 2 0 0",
                    create("/a"),
                    multi(setDataOp("/a", 0), setDataOp("/a", 1))),
            observe("a delete in a multi tells nothing", "\n      2 ]", create("/a"), multi(deleteOp("/a"))),
            observe(
                    "a delete and a create of one path",
                    "\n      1 /a",
                    create("/a"),
                    multi(deleteOp("/a"), createOp("/a"))),
            observe("a check that holds", "\n      13 ]", create("/a"), multi(Op.check("/a", 0))),
            observe("a check of any version", "\n      13 ]", create("/a"), multi(Op.check("/a", -1))),
            observe("a check of another version", "\n      -1 -103", create("/a"), multi(Op.check("/a", 3))),
            observe("a check of what is not there", "\n      -1 -101", multi(Op.check("/a", -1))),
            observe("a multi that fails has no error in its header", "err 0, zxid step 1", multi(deleteOp("/a"))),
            observe("a multi that fails alone", "\n      -1 -101]", multi(deleteOp("/a"))),
            observe(
                    "what was before the failure",
                    "\n      -1 0, \n      -1 -101",
                    multi(createOp("/a"), deleteOp("/b"))),
            observe("what comes after the failure", "-1 -101, \n      -1 -2", multi(deleteOp("/b"), createOp("/a"))),
            observe("a multi that fails does nothing", "err -101", multi(createOp("/a"), deleteOp("/b")), exists("/a")),
            observe("a multi that fails uses up one zxid", "created by step 2", multi(deleteOp("/b")), create("/a")),
            observe("a create of what is there", "\n      -1 -110", create("/a"), multi(createOp("/a"))),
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
                    "a right that lacks in a multi",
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
                    "sequence numbers go on after a multi",
                    "/q/a0000000002",
                    create("/q"),
                    multi(sequentialOp(), sequentialOp()),
                    create("/q/a", SEQUENTIAL)),
            observe(
                    "a multi that fails takes no sequence number",
                    "/q/a0000000000",
                    create("/q"),
                    multi(sequentialOp(), deleteOp("/b")),
                    create("/q/a", SEQUENTIAL)),
            observe("a container in a multi", "err 0", multi(Op.create("/a", null, OPEN, CreateMode.CONTAINER))),
            observe(
                    "a time to live in a multi",
                    "err 0",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL, 60_000))),
            observe(
                    "a time to live of 0 in a multi",
                    "\n      -1 -8",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL.toFlag(), 0))),
            observe(
                    "a time to live that is too long in a multi",
                    "\n      -1 -8",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL.toFlag(), 1L << 40))),
            observe(
                    "a time to live that is left out in a multi",
                    "err -5",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL))),
            observe("a read in a multi", "err -5", create("/a"), multi(Op.getData("/a"))),
            // multiRead
            observe("a multiRead of nothing", "err 0", multiRead()),
            observe("data in a multiRead", "\n      4 [120]", create("/a", "x"), multiRead(Op.getData("/a"))),
            observe(
                    "children in a multiRead",
                    "\n      8 [b]",
                    create("/a"),
                    create("/a/b"),
                    multiRead(Op.getChildren("/a"))),
            observe("what is not there in a multiRead", "\n      -1 -101", multiRead(Op.getData("/a"))),
            observe(
                    "a multiRead goes on behind an error",
                    "-1 -101, \n      4 [120]",
                    create("/a", "x"),
                    multiRead(Op.getData("/b"), Op.getData("/a"))),
            observe(
                    "what may not be read in a multiRead",
                    "\n      -1 -102",
                    create("/a", acl(30, "world", "anyone")),
                    multiRead(Op.getData("/a"))),
            observe("a write in a multiRead", "err -5, zxid start: body of 9", multiRead(createOp("/a")))
                    .withKnownDifference("err -5, zxid start: body of 0", "A multiRead that contains a write"),
            observe(
                    "data of a multi is there behind it",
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
