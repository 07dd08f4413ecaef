package io.latchkey.server.zk;

import static io.latchkey.server.zk.Observation.observe;
import static io.latchkey.server.zk.Requests.CONTAINER;
import static io.latchkey.server.zk.Requests.EPHEMERAL;
import static io.latchkey.server.zk.Requests.EPHEMERAL_SEQUENTIAL;
import static io.latchkey.server.zk.Requests.OPEN;
import static io.latchkey.server.zk.Requests.SEQUENTIAL;
import static io.latchkey.server.zk.Requests.TTL;
import static io.latchkey.server.zk.Requests.TTL_SEQUENTIAL;
import static io.latchkey.server.zk.Requests.children;
import static io.latchkey.server.zk.Requests.children2;
import static io.latchkey.server.zk.Requests.count;
import static io.latchkey.server.zk.Requests.create;
import static io.latchkey.server.zk.Requests.createTtl;
import static io.latchkey.server.zk.Requests.delete;
import static io.latchkey.server.zk.Requests.ephemerals;
import static io.latchkey.server.zk.Requests.exists;
import static io.latchkey.server.zk.Requests.get;
import static io.latchkey.server.zk.Requests.set;
import static io.latchkey.server.zk.Requests.setAcl;
import static io.latchkey.server.zk.Requests.sync;

import io.latchkey.protocol.OpCode;
import java.util.List;
import org.apache.zookeeper.proto.CreateRequest;

/** Conformance cases for znode reads and writes: responses, errors and every Stat field except the timestamps. */
final class NodeObservations {
    static final List<Observation> ALL = List.of(
            // Paths
            observe("create returns the path", "err 0, zxid step 1: /a", create("/a")),
            observe("the legacy create returns only the path", ": /a", plainCreate("/a")),
            observe("a znode is created once", "err -110", create("/a"), create("/a")),
            observe("the root cannot be created", "err -110", create("/")),
            observe("the parent must exist", "err -101", create("/a/b")),
            observe("a path must start with a slash", "err -8", create("a")),
            observe("an empty path cannot be created", "err -8", create("")),
            observe("a null path cannot be created", "err -", create((String) null)),
            observe("a trailing slash under an existing parent", "err -", create("/a"), create("/a/")),
            observe("a trailing slash under a missing parent", "err -101", create("/a/b/")),
            observe("two slashes", "err -", create("//a")),
            observe("one dot as a name", "err -8", create("/.")),
            observe("two dots as a name", "err -8", create("/..")),
            observe("three dots as a name", "err 0", create("/...")),
            observe("a name that starts with a dot", "err 0", create("/.a")),
            observe("a zero byte in a name", "err -8", create("/a\0b")),
            observe("a line break in a name", "err -8", create("/a\nb")),
            observe("the character 7f in a name", "err -8", create("/a\u007f")),
            observe("a private-use character in a name", "err -8", create("/a\uf000")),
            observe("a space in a name", "err 0", create("/a b")),
            observe("Chinese in a name", "err 0, zxid step 1: /配置", create("/配置")),
            observe("a name of 4,000 characters", "err 0", create("/" + "n".repeat(4_000))),
            observe("a path beyond 4,096 characters", "err 0", create("/p"), create("/p/" + "n".repeat(20_000))),
            // Create modes
            observe("a new znode's Stat", "versions 0 0 0, owner 0, 0 bytes, 0 children", create("/a")),
            observe("an ephemeral znode's owner", "owner session of client 0", create("/a", EPHEMERAL)),
            observe("an ephemeral znode has no children", "err -108", create("/a", EPHEMERAL), create("/a/b")),
            observe("a container's owner is not shown", "owner 0", create("/a", CONTAINER)),
            observe("a container accepts children", "err 0", create("/a", CONTAINER), create("/a/b")),
            observe("a TTL is not shown as owner", "owner 0", createTtl("/a", TTL, 60_000)),
            observe("a sequential znode with a TTL", "/a0000000000", create("/q"), sequentialTtlChild()),
            observe("a TTL of 0", "err -8", createTtl("/a", TTL, 0)),
            observe("a TTL below 0", "err -8", createTtl("/a", TTL, -1)),
            observe("the longest TTL", "err 0", createTtl("/a", TTL, (1L << 40) - 1)),
            observe("a TTL that is too long", "err -8", createTtl("/a", TTL, 1L << 40)),
            observe("a TTL for a persistent znode", "err -8", createTtl("/a", 0, 60_000)),
            observe("a TTL mode without a TTL", "err -", create("/a", TTL)),
            observe("unknown create flags", "err -8", create("/a", 7)),
            observe("negative create flags", "err -8", create("/a", -1)),
            // Sequence numbers
            observe("the first sequence number", "/q/a0000000000", create("/q"), create("/q/a", SEQUENTIAL)),
            observe("sequence numbers count other znodes", "a0000000001", create("/q"), create("/q/b"), seq("/q/a")),
            observe(
                    "a delete does not decrease the sequence number",
                    "a0000000001",
                    create("/q"),
                    create("/q/b"),
                    delete("/q/b"),
                    seq("/q/a")),
            observe(
                    "a rejected create does not increase the sequence number",
                    "a0000000000",
                    create("/q"),
                    create("/q/b/c"),
                    seq("/q/a")),
            observe(
                    "a re-created parent restarts its sequence at 0",
                    "a0000000000",
                    create("/q"),
                    seq("/q/a"),
                    delete("/q/a0000000000"),
                    delete("/q"),
                    create("/q"),
                    seq("/q/a")),
            observe("a name may consist of only a sequence number", "/q/0000000000", create("/q"), seq("/q/")),
            observe(
                    "an ephemeral sequential znode",
                    "owner session",
                    create("/q"),
                    create("/q/a", EPHEMERAL_SEQUENTIAL)),
            // Data
            observe("data is read as it was written", "[49, 50]", create("/a", "12"), get("/a")),
            observe("null stays null", "null created by step 1", create("/a", (String) null), get("/a")),
            observe("empty data stays empty", "[] created by step 1", create("/a", ""), get("/a")),
            observe("a write increments the version", "versions 1 0 0", create("/a"), set("/a", "x")),
            observe(
                    "a write changes only mzxid",
                    "created by step 1, changed by step 2, children by step 1",
                    create("/a"),
                    set("/a", "x")),
            observe("a write with the matching version", "err 0", create("/a"), set("/a", "x"), set("/a", "y", 1)),
            observe("a write with a wrong version", "err -103", create("/a"), set("/a", "y", 1)),
            observe("a write with a version of -2", "err -103", create("/a"), set("/a", "y", -2)),
            observe(
                    "writing the same data increments the version",
                    "versions 2 ",
                    create("/a"),
                    set("/a", "x"),
                    set("/a", "x")),
            observe("a write to a missing znode", "err -101", set("/a", "x")),
            observe("a write under a missing znode", "err -101", set("/a/b", "x")),
            observe("a write to an invalid path", "err -", set("a", "x")),
            observe("overwriting data with null", "0 bytes", create("/a", "x"), set("/a", null)),
            observe("the root has data", "err 0", set("/", "x")),
            observe(
                    "another session may write to an ephemeral",
                    "err 0",
                    create("/a", EPHEMERAL),
                    set("/a", "x").by(1)),
            observe("a rejected write consumes a zxid", "err -103, zxid step 2", create("/a"), set("/a", "y", 7)),
            // Deletes
            observe("delete returns no body", "err 0, zxid step 2: []", create("/a"), delete("/a")),
            observe("a deleted znode no longer exists", "err -101", create("/a"), delete("/a"), exists("/a")),
            observe("a delete of a missing znode", "err -101", delete("/a")),
            observe("a delete with a wrong version", "err -103", create("/a"), delete("/a", 1)),
            observe("a delete with the matching version", "err 0", create("/a"), set("/a", "x"), delete("/a", 1)),
            observe("a delete with children", "err -111", create("/a"), create("/a/b"), delete("/a")),
            observe("a delete of the root", "err -8", delete("/")),
            observe("a delete of /zookeeper", "err -8", delete("/zookeeper")),
            observe("a delete of /zookeeper/quota", "err -8", delete("/zookeeper/quota")),
            observe("a delete of /zookeeper/config", "err -8", delete("/zookeeper/config")),
            observe("a delete of an invalid path", "err -", delete("a")),
            observe(
                    "another session may delete an ephemeral",
                    "err 0",
                    create("/a", EPHEMERAL),
                    delete("/a").by(1)),
            observe(
                    "a re-created znode starts at version 0",
                    "versions 0 0 0",
                    create("/a"),
                    set("/a", "x"),
                    delete("/a"),
                    create("/a")),
            // The parent's Stat
            observe(
                    "a child increments cversion and moves pzxid",
                    "children by step 2, versions 0 1 0, owner 0, 0 bytes, 1 ch",
                    create("/a"),
                    create("/a/b"),
                    exists("/a")),
            observe(
                    "deleting a child changes cversion and pzxid",
                    "children by step 3, versions 0 2 0",
                    create("/a"),
                    create("/a/b"),
                    delete("/a/b"),
                    exists("/a")),
            observe(
                    "a grandchild does not change cversion",
                    "children by step 2, versions 0 1 0",
                    create("/a"),
                    create("/a/b"),
                    create("/a/b/c"),
                    exists("/a")),
            observe(
                    "a child's data does not change cversion",
                    "children by step 2, versions 0 1 0",
                    create("/a"),
                    create("/a/b"),
                    set("/a/b", "x"),
                    exists("/a")),
            observe(
                    "setACL increments only aversion",
                    "changed by step 1, children by step 1, versions 0 0 1",
                    create("/a"),
                    setAcl("/a", OPEN)),
            // Reads
            observe("exists of a missing znode", "err -101", exists("/a")),
            observe("exists of an empty path is the root's", "err 0", exists("")),
            observe("exists of an invalid path", "err -", exists("a")),
            observe("exists without a path", "err -", exists(null)),
            observe("data of a missing znode", "err -101", get("/a")),
            observe("data with a trailing slash", "err -101", create("/a"), get("/a/")),
            observe("data without a path", "err -", get(null)),
            observe("children of a missing znode", "err -101", children("/a")),
            observe("children of a leaf", ": []", create("/a"), children("/a")),
            observe(
                    "children are names, not paths",
                    "[b, c]",
                    create("/a"),
                    create("/a/b"),
                    create("/a/c"),
                    children("/a")),
            observe("children with the Stat", "[b] created by step 1", create("/a"), create("/a/b"), children2("/a")),
            observe("a new server has only /zookeeper", "[zookeeper]", children("/")),
            observe("/zookeeper has two children", "[config, quota]", children("/zookeeper")),
            observe("the number of descendants", ": 2", create("/a"), create("/a/b"), create("/a/b/c"), count("/a")),
            observe("the number of descendants of a missing znode", "err -101", count("/a")),
            observe("getEphemerals lists the session's znodes", ": [/a]", create("/a", EPHEMERAL), ephemerals("/")),
            observe(
                    "getEphemerals omits other sessions",
                    ": []",
                    create("/a", EPHEMERAL),
                    ephemerals("/").by(1)),
            observe(
                    "getEphemerals with an arbitrary prefix",
                    ": [/ab]",
                    create("/ab", EPHEMERAL),
                    create("/b", EPHEMERAL),
                    ephemerals("/a")),
            observe("getEphemerals with an empty prefix", "err ", create("/a", EPHEMERAL), ephemerals("")),
            observe("sync returns its path", ": /a", create("/a"), sync("/a")),
            observe("sync of a missing znode", ": /a", sync("/a")),
            observe("sync of an invalid path", ": a", sync("a")),
            observe(
                    "a read has the zxid of the last write",
                    "err 0, zxid step 2",
                    create("/a"),
                    create("/b"),
                    get("/a")));

    private NodeObservations() {}

    private static Command plainCreate(String path) {
        return Command.of(OpCode.CREATE, new CreateRequest(path, new byte[0], OPEN, 0));
    }

    private static Command seq(String path) {
        return create(path, SEQUENTIAL);
    }

    private static Command sequentialTtlChild() {
        return createTtl("/q/a", TTL_SEQUENTIAL, 60_000);
    }
}
