package io.latchkey.server.zk;

import static io.latchkey.server.zk.Observation.observe;
import static io.latchkey.server.zk.Requests.EPHEMERAL;
import static io.latchkey.server.zk.Requests.OPEN;
import static io.latchkey.server.zk.Requests.acl;
import static io.latchkey.server.zk.Requests.addWatch;
import static io.latchkey.server.zk.Requests.checkWatches;
import static io.latchkey.server.zk.Requests.closeSession;
import static io.latchkey.server.zk.Requests.create;
import static io.latchkey.server.zk.Requests.delete;
import static io.latchkey.server.zk.Requests.exists;
import static io.latchkey.server.zk.Requests.multi;
import static io.latchkey.server.zk.Requests.removeWatches;
import static io.latchkey.server.zk.Requests.set;
import static io.latchkey.server.zk.Requests.setAcl;
import static io.latchkey.server.zk.Requests.watchChildren;
import static io.latchkey.server.zk.Requests.watchData;
import static io.latchkey.server.zk.Requests.watchExists;

import io.latchkey.protocol.OpCode;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;

/** Conformance cases for watches: which events fire, for which client, and with which zxid. */
final class WatchObservations {
    private static final Command CREATE = create("/a");
    private static final Command CREATE_B = create("/a/b");
    private static final Command CREATE_C = create("/a/b/c");
    private static final Command SET = set("/a", "x");
    private static final Command SET_BY_1 = SET.by(1);
    private static final Command SET_B = set("/a/b", "x");
    private static final Command DELETE = delete("/a");
    private static final Command DELETE_B = delete("/a/b");
    /** Watches on {@code /a}: three one-time watches and two persistent ones. */
    private static final Command DATA = watchData("/a");

    private static final Command NODE = watchExists("/a");
    private static final Command CHILDREN = watchChildren("/a");
    private static final Command PERSISTENT = addWatch("/a", 0);
    private static final Command RECURSIVE = addWatch("/a", 1);
    private static final List<String> NONE = List.of();
    private static final List<String> A = List.of("/a");

    static final List<Observation> ALL = List.of(
            // One-time watches
            observe("a data watch fires on a write", "client 0 hears [step 3 changed /a]", CREATE, DATA, SET_BY_1),
            observe("the event precedes the write response", "after events: err 0", CREATE, DATA, SET),
            observe("a watch fires once", "nobody hears", CREATE, DATA, SET_BY_1, SET_BY_1),
            observe("writing the same data fires a watch", "[step 3 changed /a]", create("/a", "x"), DATA, SET_BY_1),
            observe("a data watch fires on the delete", "[step 3 deleted /a]", CREATE, DATA, DELETE),
            observe("a data watch does not fire on children", "nobody hears", CREATE, DATA, CREATE_B),
            observe("a data watch does not fire on an ACL", "nobody hears", CREATE, DATA, setAcl("/a", OPEN)),
            observe("a rejected write fires no watch", "nobody hears", CREATE, DATA, set("/a", "x", 7)),
            observe("exists watches an existing znode", "[step 3 changed /a]", CREATE, NODE, SET_BY_1),
            observe("exists watches for creation", "[step 2 created /a]", NODE, CREATE),
            observe("getData of a missing znode sets no watch", "nobody hears", DATA, CREATE),
            observe("getChildren of a missing znode sets no watch", "nobody hears", CHILDREN, CREATE),
            observe("a child watch fires on a create", "[step 3 children /a]", CREATE, CHILDREN, CREATE_B),
            observe("a child watch fires on a delete", "[step 4 children /a]", CREATE, CREATE_B, CHILDREN, DELETE_B),
            observe("a child watch fires on the znode's deletion", "[step 3 deleted /a]", CREATE, CHILDREN, DELETE),
            observe("a child watch does not fire on data", "nobody hears", CREATE, CHILDREN, SET),
            observe("a child watch does not fire on a child's data", "nobody hears", CREATE, CREATE_B, CHILDREN, SET_B),
            observe(
                    "a child watch does not fire on grandchildren",
                    "nobody hears",
                    CREATE,
                    CREATE_B,
                    CHILDREN,
                    CREATE_C),
            observe("the root's children are watched", "[step 2 children /]", watchChildren("/"), CREATE),
            observe("two watches on one znode, one event", "hears [step 4 changed /a]", CREATE, DATA, NODE, SET),
            observe("two watch types, one delete event", "hears [step 4 deleted /a]", CREATE, DATA, CHILDREN, DELETE),
            observe(
                    "four watch types, one delete event",
                    "hears [step 5 deleted /a]",
                    CREATE,
                    NODE,
                    CHILDREN,
                    RECURSIVE,
                    DELETE),
            observe(
                    "parent and child are two events",
                    "[step 3 children /, step 3 deleted /a]",
                    CREATE,
                    watchBoth(),
                    DELETE),
            observe("each client receives its own event", "client 1 hears", CREATE, DATA, DATA.by(1), SET),
            observe(
                    "an event for each change of a multi",
                    "[step 3 children /a, step 3 created /a/b]",
                    CREATE,
                    watchParentAndChild(),
                    multiCreate("/a/b")),
            observe("a failed multi fires no watch", "nobody hears", CREATE, CHILDREN, multiFails()),
            observe(
                    "closing a session fires watches on its ephemerals",
                    "[step 3 deleted /a]",
                    create("/a", EPHEMERAL),
                    NODE.by(1),
                    closeSession()),
            observe("a watch fires when a znode is re-created", "[step 4 created /a]", CREATE, DELETE, NODE, CREATE),
            // Persistent watches
            observe("addWatch returns four bytes", "[0, 0, 0, 0]", PERSISTENT),
            observe("an unknown watch mode", "err -", addWatch("/a", 2)),
            observe("a persistent watch fires on a create", "[step 2 created /a]", PERSISTENT, CREATE),
            observe(
                    "a persistent watch fires on each write",
                    "[step 4 changed /a]",
                    PERSISTENT,
                    CREATE,
                    SET,
                    set("/a", "y")),
            observe("a persistent watch fires on children", "[step 3 children /a]", PERSISTENT, CREATE, CREATE_B),
            observe(
                    "a persistent watch does not fire on a child's data",
                    "nobody hears",
                    CREATE,
                    CREATE_B,
                    PERSISTENT,
                    SET_B),
            observe("a persistent watch outlives the znode", "[step 4 created /a]", CREATE, PERSISTENT, DELETE, CREATE),
            observe(
                    "a persistent and a one-shot watch on one znode",
                    "hears [step 4 changed /a]",
                    CREATE,
                    PERSISTENT,
                    DATA,
                    SET),
            observe("a recursive watch reports the child's path", "[step 3 created /a/b]", CREATE, RECURSIVE, CREATE_B),
            observe(
                    "a recursive watch fires on a grandchild",
                    "[step 4 created /a/b/c]",
                    CREATE,
                    CREATE_B,
                    RECURSIVE,
                    CREATE_C),
            observe(
                    "a recursive watch fires on a child's data",
                    "[step 4 changed /a/b]",
                    CREATE,
                    CREATE_B,
                    RECURSIVE,
                    SET_B),
            observe(
                    "a recursive watch fires on a child's deletion",
                    "[step 4 deleted /a/b]",
                    CREATE,
                    CREATE_B,
                    RECURSIVE,
                    DELETE_B),
            observe("a recursive watch ignores siblings", "nobody hears", CREATE, RECURSIVE, create("/ab")),
            observe("a recursive watch on the root", "[step 2 created /a]", addWatch("/", 1), CREATE),
            observe(
                    "recursive and child watch, two events",
                    "[step 4 children /a, step 4 created /a/b]",
                    CREATE,
                    RECURSIVE,
                    CHILDREN,
                    CREATE_B),
            observe("addWatch twice with different modes", "hears [", CREATE, RECURSIVE, PERSISTENT, CREATE_B),
            observe("a watch on an invalid path", "err ", addWatch("a", 0)),
            // checkWatches and removeWatches
            observe("checkWatches finds a data watch", "err 0", CREATE, DATA, checkWatches("/a", 2)),
            observe("checkWatches finds no child watch", "err -121", CREATE, DATA, checkWatches("/a", 1)),
            observe("checkWatches finds any", "err 0", CREATE, CHILDREN, checkWatches("/a", 3)),
            observe("checkWatches finds a persistent one", "err 0", PERSISTENT, checkWatches("/a", 4)),
            observe("checkWatches distinguishes recursive watches", "err -121", PERSISTENT, checkWatches("/a", 5)),
            observe(
                    "checkWatches ignores other clients' watches",
                    "err -121",
                    NODE,
                    checkWatches("/a", 3).by(1)),
            observe("checkWatches with an unknown type", "err -", NODE, checkWatches("/a", 6)),
            observe("removeWatches without a matching watch", "err -121", removeWatches("/a", 3)),
            observe("removeWatches returns no body", "err 0, zxid start: []", NODE, removeWatches("/a", 2)),
            observe("a removed watch does not fire", "nobody hears", CREATE, DATA, removeWatches("/a", 2), SET),
            observe(
                    "the child watch stays when the data watch goes",
                    "children /a",
                    CREATE,
                    DATA,
                    CHILDREN,
                    removeWatches("/a", 2),
                    CREATE_B),
            observe(
                    "the data watch stays when the child watch goes",
                    "changed /a",
                    CREATE,
                    DATA,
                    CHILDREN,
                    removeWatches("/a", 1),
                    SET),
            observe(
                    "removeWatches of type any removes all watches",
                    "nobody hears",
                    CREATE,
                    DATA,
                    CHILDREN,
                    RECURSIVE,
                    removeWatches("/a", 3),
                    DELETE),
            observe(
                    "a removed persistent watch does not fire",
                    "nobody hears",
                    PERSISTENT,
                    removeWatches("/a", 4),
                    CREATE),
            observe(
                    "a removed recursive watch does not fire",
                    "nobody hears",
                    RECURSIVE,
                    removeWatches("/a", 5),
                    CREATE),
            observe(
                    "a recursive watch is not removed as a persistent one",
                    "err -121",
                    RECURSIVE,
                    removeWatches("/a", 4)),
            // setWatches after a reconnect
            observe("setWatches reports a missed write", "[none changed /a]", CREATE, setWatchesStale(A, NONE, NONE)),
            observe("setWatches reports a missed delete", "[none deleted /a]", setWatchesStale(A, NONE, NONE)),
            observe("setWatches reports a missed create", "[none created /a]", CREATE, setWatchesStale(NONE, A, NONE)),
            observe("setWatches reports missed children", "[none children /a]", CREATE, setWatchesStale(NONE, NONE, A)),
            observe("setWatches reports a parent's deletion", "[none deleted /a]", setWatchesStale(NONE, NONE, A)),
            observe(
                    "setWatches reports all missed changes",
                    "[none children /b, none created /c, none deleted /a]",
                    create("/b"),
                    create("/c"),
                    setWatchesStale(A, List.of("/c"), List.of("/b"))),
            observe(
                    "setWatches sends events before its response",
                    "after events: err 0",
                    CREATE,
                    setWatchesStale(A, NONE, NONE)),
            observe(
                    "setWatches without a change does not fire",
                    "nobody hears",
                    CREATE,
                    setWatchesUpToDate(A, NONE, NONE)),
            observe("a restored data watch", "[step 3 changed /a]", CREATE, setWatchesUpToDate(A, NONE, NONE), SET),
            observe("a restored exists watch", "[step 2 created /a]", setWatchesUpToDate(NONE, A, NONE), CREATE),
            observe(
                    "a restored child watch",
                    "[step 3 children /a]",
                    CREATE,
                    setWatchesUpToDate(NONE, NONE, A),
                    CREATE_B),
            observe("a restored persistent watch", "[step 3 changed /a]", CREATE, setPersistentWatches(A, NONE), SET),
            observe(
                    "a restored recursive watch",
                    "[step 3 created /a/b]",
                    CREATE,
                    setPersistentWatches(NONE, A),
                    CREATE_B),
            observe(
                    "persistent watches do not report missed changes",
                    "nobody hears",
                    CREATE,
                    setPersistentWatches(A, A)),
            // Permissions
            observe("no write event without READ", "nobody hears", RECURSIVE.by(1), create("/a", unreadableAcl()), SET),
            observe("no create event without READ", "nobody hears", NODE, create("/a", unreadableAcl())),
            observe(
                    "a child event requires no READ on the child",
                    "client 0 hears [step 4 children /a]",
                    CREATE,
                    RECURSIVE,
                    CHILDREN,
                    create("/a/b", unreadableAcl())),
            observe("no delete event without READ", "nobody hears", RECURSIVE, create("/a", unreadableAcl()), DELETE),
            observe(
                    "no missed event without READ",
                    "nobody hears",
                    create("/a", unreadableAcl()),
                    setWatchesStale(A, NONE, NONE)),
            observe(
                    "no missed child event without READ",
                    "nobody hears",
                    create("/a", unreadableAcl()),
                    setWatchesStale(NONE, NONE, A)),
            observe(
                    "a rejected read leaves no watch",
                    "nobody hears",
                    create("/a", unreadableAcl()),
                    DATA,
                    setAcl("/a", OPEN),
                    SET));

    private WatchObservations() {}

    private static Command watchBoth() {
        return setWatches(Long.MAX_VALUE, A, NONE, List.of("/"));
    }

    private static Command watchParentAndChild() {
        return setWatches(Long.MAX_VALUE, NONE, List.of("/a/b"), A);
    }

    private static Command multiCreate(String path) {
        return multi(Op.create(path, null, OPEN, CreateMode.PERSISTENT));
    }

    private static Command multiFails() {
        return multi(Op.create("/a/b", null, OPEN, CreateMode.PERSISTENT), Op.delete("/nothing", -1));
    }

    private static Command setWatches(long expected, List<String> data, List<String> exists, List<String> children) {
        return Command.of(OpCode.SET_WATCHES, new SetWatches(expected, data, exists, children));
    }

    /** A setWatches request from a client that has seen no transaction. */
    private static Command setWatchesStale(List<String> data, List<String> exists, List<String> children) {
        return setWatches(0, data, exists, children);
    }

    /** A setWatches request from a client that has seen every transaction. */
    private static Command setWatchesUpToDate(List<String> data, List<String> exists, List<String> children) {
        return setWatches(Long.MAX_VALUE, data, exists, children);
    }

    private static Command setPersistentWatches(List<String> persistent, List<String> recursive) {
        return Command.of(OpCode.SET_WATCHES2, new SetWatches2(0, NONE, NONE, NONE, persistent, recursive));
    }

    private static List<ACL> unreadableAcl() {
        return acl(ZooDefs.Perms.ALL & ~ZooDefs.Perms.READ, "world", "anyone");
    }
}
