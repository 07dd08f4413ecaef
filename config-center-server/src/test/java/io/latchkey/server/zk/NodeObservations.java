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
            observe("create answers with the path", "err 0, zxid step 1: /a", create("/a")),
            observe("the old create answers with nothing else", ": /a", plainCreate("/a")),
            observe("a node is created once", "err -110", create("/a"), create("/a")),
            observe("the root can't be created", "err -110", create("/")),
            observe("a parent has to be there", "err -101", create("/a/b")),
            observe("a path begins with a slash", "err -8", create("a")),
            observe("an empty path can't be created", "err -8", create("")),
            observe("a path without text can't be created", "err -", create((String) null)),
            observe("a slash at the end, in a parent that is there", "err -", create("/a"), create("/a/")),
            observe("a slash at the end, in a parent that is not there", "err -101", create("/a/b/")),
            observe("two slashes", "err -", create("//a")),
            observe("one dot as a name", "err -8", create("/.")),
            observe("two dots as a name", "err -8", create("/..")),
            observe("three dots as a name", "err 0", create("/...")),
            observe("a name that begins with a dot", "err 0", create("/.a")),
            observe("a zero byte in a name", "err -8", create("/a\0b")),
            observe("a line break in a name", "err -8", create("/a\nb")),
            observe("the character 7f in a name", "err -8", create("/a\u007f")),
            observe("a character of private use in a name", "err -8", create("/a\uf000")),
            observe("a space in a name", "err 0", create("/a b")),
            observe("Chinese in a name", "err 0, zxid step 1: /配置", create("/配置")),
            observe("a name of 4,000 characters", "err 0", create("/" + "n".repeat(4_000))),
            observe("a path beyond 4,096 characters", "err 0", create("/p"), create("/p/" + "n".repeat(20_000))),
            // Create modes
            observe("a new node's Stat", "versions 0 0 0, owner 0, 0 bytes, 0 children", create("/a")),
            observe("an ephemeral node's owner", "owner session of client 0", create("/a", EPHEMERAL)),
            observe("an ephemeral node has no children", "err -108", create("/a", EPHEMERAL), create("/a/b")),
            observe("a container's owner is not shown", "owner 0", create("/a", CONTAINER)),
            observe("a container takes children", "err 0", create("/a", CONTAINER), create("/a/b")),
            observe("a time to live is not shown as owner", "owner 0", createTtl("/a", TTL, 60_000)),
            observe("a sequential node with a time to live", "/a0000000000", create("/q"), sequentialTtlChild()),
            observe("a time to live of 0", "err -8", createTtl("/a", TTL, 0)),
            observe("a time to live below 0", "err -8", createTtl("/a", TTL, -1)),
            observe("the longest time to live", "err 0", createTtl("/a", TTL, (1L << 40) - 1)),
            observe("a time to live that is too long", "err -8", createTtl("/a", TTL, 1L << 40)),
            observe("a time to live for a persistent node", "err -8", createTtl("/a", 0, 60_000)),
            observe("a time to live without its time", "err -", create("/a", TTL)),
            observe("flags that there are not", "err -8", create("/a", 7)),
            observe("flags below 0", "err -8", create("/a", -1)),
            // Sequence numbers
            observe("the first sequence number", "/q/a0000000000", create("/q"), create("/q/a", SEQUENTIAL)),
            observe("sequence numbers count other nodes", "a0000000001", create("/q"), create("/q/b"), seq("/q/a")),
            observe(
                    "a delete does not lower them",
                    "a0000000001",
                    create("/q"),
                    create("/q/b"),
                    delete("/q/b"),
                    seq("/q/a")),
            observe("a refused create does not raise them", "a0000000000", create("/q"), create("/q/b/c"), seq("/q/a")),
            observe(
                    "a node that is made anew begins at 0",
                    "a0000000000",
                    create("/q"),
                    seq("/q/a"),
                    delete("/q/a0000000000"),
                    delete("/q"),
                    create("/q"),
                    seq("/q/a")),
            observe("a sequence number alone is a name", "/q/0000000000", create("/q"), seq("/q/")),
            observe(
                    "an ephemeral one in a sequence",
                    "owner session",
                    create("/q"),
                    create("/q/a", EPHEMERAL_SEQUENTIAL)),
            // Data
            observe("data is read as it was written", "[49, 50]", create("/a", "12"), get("/a")),
            observe("null stays null", "null created by step 1", create("/a", (String) null), get("/a")),
            observe("empty data stays empty", "[] created by step 1", create("/a", ""), get("/a")),
            observe("a write raises the version", "versions 1 0 0", create("/a"), set("/a", "x")),
            observe(
                    "a write moves mzxid alone",
                    "created by step 1, changed by step 2, children by step 1",
                    create("/a"),
                    set("/a", "x")),
            observe("a write with the right version", "err 0", create("/a"), set("/a", "x"), set("/a", "y", 1)),
            observe("a write with another version", "err -103", create("/a"), set("/a", "y", 1)),
            observe("a write with a version of -2", "err -103", create("/a"), set("/a", "y", -2)),
            observe("the same data is a new version", "versions 2 ", create("/a"), set("/a", "x"), set("/a", "x")),
            observe("a write to a node that is not there", "err -101", set("/a", "x")),
            observe("a write below a node that is not there", "err -101", set("/a/b", "x")),
            observe("a write to a path that is none", "err -", set("a", "x")),
            observe("null over data", "0 bytes", create("/a", "x"), set("/a", null)),
            observe("the root has data", "err 0", set("/", "x")),
            observe(
                    "another session may write to an ephemeral",
                    "err 0",
                    create("/a", EPHEMERAL),
                    set("/a", "x").by(1)),
            observe("a refused write uses up a zxid", "err -103, zxid step 2", create("/a"), set("/a", "y", 7)),
            // Deletes
            observe("delete answers with nothing", "err 0, zxid step 2: []", create("/a"), delete("/a")),
            observe("what is deleted is gone", "err -101", create("/a"), delete("/a"), exists("/a")),
            observe("a delete of what is not there", "err -101", delete("/a")),
            observe("a delete with another version", "err -103", create("/a"), delete("/a", 1)),
            observe("a delete with the right version", "err 0", create("/a"), set("/a", "x"), delete("/a", 1)),
            observe("a delete with children", "err -111", create("/a"), create("/a/b"), delete("/a")),
            observe("a delete of the root", "err -8", delete("/")),
            observe("a delete of /zookeeper", "err -8", delete("/zookeeper")),
            observe("a delete of /zookeeper/quota", "err -8", delete("/zookeeper/quota")),
            observe("a delete of /zookeeper/config", "err -8", delete("/zookeeper/config")),
            observe("a delete of a path that is none", "err -", delete("a")),
            observe(
                    "another session may delete an ephemeral",
                    "err 0",
                    create("/a", EPHEMERAL),
                    delete("/a").by(1)),
            observe(
                    "a second life begins at version 0",
                    "versions 0 0 0",
                    create("/a"),
                    set("/a", "x"),
                    delete("/a"),
                    create("/a")),
            // The parent's Stat
            observe(
                    "a child raises cversion and moves pzxid",
                    "children by step 2, versions 0 1 0, owner 0, 0 bytes, 1 ch",
                    create("/a"),
                    create("/a/b"),
                    exists("/a")),
            observe(
                    "a deleted child does so too",
                    "children by step 3, versions 0 2 0",
                    create("/a"),
                    create("/a/b"),
                    delete("/a/b"),
                    exists("/a")),
            observe(
                    "a grandchild does not",
                    "children by step 2, versions 0 1 0",
                    create("/a"),
                    create("/a/b"),
                    create("/a/b/c"),
                    exists("/a")),
            observe(
                    "a child's data does not",
                    "children by step 2, versions 0 1 0",
                    create("/a"),
                    create("/a/b"),
                    set("/a/b", "x"),
                    exists("/a")),
            observe(
                    "a new ACL raises aversion alone",
                    "changed by step 1, children by step 1, versions 0 0 1",
                    create("/a"),
                    setAcl("/a", OPEN)),
            // Reads
            observe("exists of what is not there", "err -101", exists("/a")),
            observe("exists of an empty path is the root's", "err 0", exists("")),
            observe("exists of a path that is none", "err -", exists("a")),
            observe("exists without a path", "err -", exists(null)),
            observe("data of what is not there", "err -101", get("/a")),
            observe("data with a slash at the end", "err -101", create("/a"), get("/a/")),
            observe("data without a path", "err -", get(null)),
            observe("children of what is not there", "err -101", children("/a")),
            observe("children of a leaf", ": []", create("/a"), children("/a")),
            observe(
                    "children are names, not paths",
                    "[b, c]",
                    create("/a"),
                    create("/a/b"),
                    create("/a/c"),
                    children("/a")),
            observe("children with the Stat", "[b] created by step 1", create("/a"), create("/a/b"), children2("/a")),
            observe("a new server has /zookeeper alone", "[zookeeper]", children("/")),
            observe("/zookeeper has two children", "[config, quota]", children("/zookeeper")),
            observe("the number of all below", ": 2", create("/a"), create("/a/b"), create("/a/b/c"), count("/a")),
            observe("the number below what is not there", "err -101", count("/a")),
            observe("ephemerals of one's own", ": [/a]", create("/a", EPHEMERAL), ephemerals("/")),
            observe(
                    "ephemerals of others are not told",
                    ": []",
                    create("/a", EPHEMERAL),
                    ephemerals("/").by(1)),
            observe(
                    "ephemerals by any beginning",
                    ": [/ab]",
                    create("/ab", EPHEMERAL),
                    create("/b", EPHEMERAL),
                    ephemerals("/a")),
            observe("ephemerals by an empty beginning", "err ", create("/a", EPHEMERAL), ephemerals("")),
            observe("sync answers with its path", ": /a", create("/a"), sync("/a")),
            observe("sync of what is not there", ": /a", sync("/a")),
            observe("sync of a path that is none", ": a", sync("a")),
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
