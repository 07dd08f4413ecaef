package io.latchkey.server.zk;

import static io.latchkey.server.zk.Observation.see;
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

/** Several requests in one: what is done, what is told of each, and that all or nothing happens. */
final class MultiObservations {
    static final List<Observation> ALL = List.of(
            see("a multi of nothing", "err 0, zxid step 1: []", multi()),
            see("a create in a multi tells its path", "\n      1 /a", multi(make("/a"))),
            see("two creates have one zxid", "created by step 1", multi(make("/a"), make("/a/b")), exists("/a/b")),
            see("later requests see earlier ones", "\n      1 /a/b", multi(make("/a"), make("/a/b"))),
            see("a write in a multi tells the Stat", "versions 1 0 0", create("/a"), multi(write("/a", -1))),
            see("two writes to one node", "versions 2 0 0", create("/a"), multi(write("/a", 0), write("/a", 1))),
            see("a delete in a multi tells nothing", "\n      2 ]", create("/a"), multi(drop("/a"))),
            see("a delete and a create of one path", "\n      1 /a", create("/a"), multi(drop("/a"), make("/a"))),
            see("a check that holds", "\n      13 ]", create("/a"), multi(Op.check("/a", 0))),
            see("a check of any version", "\n      13 ]", create("/a"), multi(Op.check("/a", -1))),
            see("a check of another version", "\n      -1 -103", create("/a"), multi(Op.check("/a", 3))),
            see("a check of what is not there", "\n      -1 -101", multi(Op.check("/a", -1))),
            see("a multi that fails has no error in its header", "err 0, zxid step 1", multi(drop("/a"))),
            see("a multi that fails alone", "\n      -1 -101]", multi(drop("/a"))),
            see("what was before the failure", "\n      -1 0, \n      -1 -101", multi(make("/a"), drop("/b"))),
            see("what comes after the failure", "-1 -101, \n      -1 -2", multi(drop("/b"), make("/a"))),
            see("a multi that fails does nothing", "err -101", multi(make("/a"), drop("/b")), exists("/a")),
            see("a multi that fails uses up one zxid", "created by step 2", multi(drop("/b")), create("/a")),
            see("a create of what is there", "\n      -1 -110", create("/a"), multi(make("/a"))),
            see(
                    "a delete with children in a multi",
                    "\n      -1 -111",
                    create("/a"),
                    create("/a/b"),
                    multi(drop("/a"))),
            see(
                    "a delete of children first",
                    "\n      2 , \n      2 ]",
                    create("/a"),
                    create("/a/b"),
                    multi(drop("/a/b"), drop("/a"))),
            see("a bad path in a multi", "\n      -1 -8", multi(make("a"))),
            see("a bad scheme in a multi", "\n      -1 -114", multi(make("/a", acl(31, "nonsense", "x")))),
            see("an empty ACL in a multi", "\n      -1 -114", multi(make("/a", List.of()))),
            see("a null ACL in a multi", "err -5", multi(make("/a", null)))
                    .butOurs("-1 -114", "A null ACL in a multi fails"),
            see(
                    "a right that lacks in a multi",
                    "\n      -1 -102",
                    create("/a", acl(1, "world", "anyone")),
                    multi(make("/a/b"))),
            see(
                    "an ephemeral in a multi",
                    "owner session of client 0",
                    multi(Op.create("/a", null, OPEN, CreateMode.EPHEMERAL)),
                    exists("/a")),
            see("a child of an ephemeral in a multi", "\n      -1 -108", create("/a", EPHEMERAL), multi(make("/a/b"))),
            see(
                    "sequence numbers in a multi",
                    "/q/a0000000000, \n      1 /q/a0000000001]",
                    create("/q"),
                    multi(next(), next())),
            see(
                    "sequence numbers go on after a multi",
                    "/q/a0000000002",
                    create("/q"),
                    multi(next(), next()),
                    create("/q/a", SEQUENTIAL)),
            see(
                    "a multi that fails takes no sequence number",
                    "/q/a0000000000",
                    create("/q"),
                    multi(next(), drop("/b")),
                    create("/q/a", SEQUENTIAL)),
            see("a container in a multi", "err 0", multi(Op.create("/a", null, OPEN, CreateMode.CONTAINER))),
            see(
                    "a time to live in a multi",
                    "err 0",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL, 60_000))),
            see(
                    "a time to live of 0 in a multi",
                    "\n      -1 -8",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL.toFlag(), 0))),
            see(
                    "a time to live that is too long in a multi",
                    "\n      -1 -8",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL.toFlag(), 1L << 40))),
            see(
                    "a time to live that is left out in a multi",
                    "err -5",
                    multi(Op.create("/a", null, OPEN, CreateMode.PERSISTENT_WITH_TTL))),
            see("a read in a multi", "err -5", create("/a"), multi(Op.getData("/a"))),
            // multiRead
            see("a multiRead of nothing", "err 0", multiRead()),
            see("data in a multiRead", "\n      4 [120]", create("/a", "x"), multiRead(Op.getData("/a"))),
            see(
                    "children in a multiRead",
                    "\n      8 [b]",
                    create("/a"),
                    create("/a/b"),
                    multiRead(Op.getChildren("/a"))),
            see("what is not there in a multiRead", "\n      -1 -101", multiRead(Op.getData("/a"))),
            see(
                    "a multiRead goes on behind an error",
                    "-1 -101, \n      4 [120]",
                    create("/a", "x"),
                    multiRead(Op.getData("/b"), Op.getData("/a"))),
            see(
                    "what may not be read in a multiRead",
                    "\n      -1 -102",
                    create("/a", acl(30, "world", "anyone")),
                    multiRead(Op.getData("/a"))),
            see("a write in a multiRead", "err -5, zxid start: body of 9", multiRead(make("/a")))
                    .butOurs("err -5, zxid start: body of 0", "A multiRead that contains a write"),
            see("data of a multi is there behind it", "[120]", create("/a"), multi(write("/a", -1)), get("/a")));

    private MultiObservations() {}

    private static Op make(String path) {
        return make(path, OPEN);
    }

    private static Op make(String path, @Nullable List<ACL> acl) {
        return Op.create(path, null, acl, CreateMode.PERSISTENT);
    }

    private static Op next() {
        return Op.create("/q/a", null, OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
    }

    private static Op drop(String path) {
        return Op.delete(path, -1);
    }

    private static Op write(String path, int version) {
        return Op.setData(path, new byte[] {'x'}, version);
    }
}
