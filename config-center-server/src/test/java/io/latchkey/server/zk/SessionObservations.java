package io.latchkey.server.zk;

import static io.latchkey.server.zk.Observation.fate;
import static io.latchkey.server.zk.Observation.next;
import static io.latchkey.server.zk.Observation.on;
import static io.latchkey.server.zk.Observation.see;
import static io.latchkey.server.zk.Requests.EPHEMERAL;
import static io.latchkey.server.zk.Requests.closeSession;
import static io.latchkey.server.zk.Requests.create;
import static io.latchkey.server.zk.Requests.exists;
import static io.latchkey.server.zk.Requests.watchExists;

import io.latchkey.protocol.OpCode;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;

/** How a session begins, is taken up by another connection, and ends. */
final class SessionObservations {
    private static final int WHOLE = 45;

    /** What is done with a session whose first client is still connected. */
    private interface SecondAct {
        String play(RawClient first, ConnectResponse session, RawClient second) throws IOException;
    }

    static final List<Observation> ALL = List.of(
            on("the answer to a connect has 37 bytes", "37", port -> connectBytes(port, WHOLE)),
            on("without the last byte it has 36", "36", port -> connectBytes(port, WHOLE - 1)),
            on("a connect that is cut", "closed", port -> connectBytes(port, WHOLE - 2)),
            on("a connect of three bytes", "closed", port -> connectBytes(port, 3)),
            on("a connect with bytes behind it", "37", port -> connectBytes(port, 99))
                    .butOurs("closed", "Unknown bytes after a connect request"),
            on("the shortest timeout", "4000", port -> timeout(port, 1)),
            on("a timeout within the limits", "5001", port -> timeout(port, 5_001)),
            on("a timeout of 0", "4000", port -> timeout(port, 0)),
            on("a timeout below 0", "4000", port -> timeout(port, -5)),
            on("the longest timeout", "3600000", port -> timeout(port, Integer.MAX_VALUE)),
            on("a session's number begins with the server's", "1", port -> about(port, s -> s.getSessionId() >>> 56)),
            on("a password has 16 bytes", "16", port -> about(port, s -> s.getPasswd().length)),
            taken(
                    "two sessions have other numbers and passwords",
                    "other number, other password",
                    (first, session, second) -> compare(session, second.connect(0, new byte[16], 30_000))),
            on("the protocol's version", "0", port -> about(port, ConnectResponse::getProtocolVersion)),
            on(
                    "a server that takes writes is not read-only",
                    "false",
                    port -> about(port, ConnectResponse::getReadOnly)),
            on(
                    "a connect of another protocol version",
                    "",
                    port -> first(port, new ConnectRequest(7, 0, 9_000, 0, new byte[16], false))),
            on(
                    "a connect that would do with read-only",
                    "",
                    port -> first(port, new ConnectRequest(0, 0, 9_000, 0, new byte[16], true))),
            on(
                    "a connect with an empty password",
                    "",
                    port -> first(port, new ConnectRequest(0, 0, 9_000, 0, new byte[0], false))),
            on(
                    "a connect without a password",
                    "",
                    port -> first(port, new ConnectRequest(0, 0, 9_000, 0, null, false))),
            on(
                    "a connect with a longer password",
                    "",
                    port -> first(port, new ConnectRequest(0, 0, 9_000, 0, new byte[99], false))),
            on(
                            "a client that has seen what no server has",
                            "closed",
                            port -> first(port, new ConnectRequest(0, Long.MAX_VALUE, 9_000, 0, new byte[16], false)))
                    .butOurs("timeout 9000", "A client that is ahead of all servers"),
            on(
                    "a session that nobody knows",
                    "timeout 0, session 0, password 0; closed",
                    port -> first(port, new ConnectRequest(0, 0, 9_000, 0x0100_0000_dead_beefL, new byte[16], false))),
            // taken up
            taken(
                    "a session goes on with another connection",
                    "same number, same password",
                    (first, session, second) -> {
                        return compare(session, second.connect(session.getSessionId(), session.getPasswd(), 30_000));
                    }),
            taken("the older connection is closed", "closed", (first, session, second) -> {
                second.connect(session.getSessionId(), session.getPasswd(), 30_000);
                return next(first);
            }),
            taken("its ephemeral nodes stay", "err 0", (first, session, second) -> {
                first.call(OpCode.CREATE2, create("/a", EPHEMERAL).body());
                second.connect(session.getSessionId(), session.getPasswd(), 30_000);
                return "err " + second.call(OpCode.EXISTS, exists("/a").body()).err();
            }),
            taken("its watches go", "err -121", (first, session, second) -> {
                first.call(OpCode.EXISTS, watchExists("/a").body());
                second.connect(session.getSessionId(), session.getPasswd(), 30_000);
                return "err "
                        + second.call(
                                        OpCode.CHECK_WATCHES,
                                        Requests.checkWatches("/a", 3).body())
                                .err();
            }),
            taken("its names go", "err -102", (first, session, second) -> {
                Command auth = Requests.auth("digest", "anna:secret");
                first.sendFrame(RawClient.request(-4, auth.type(), auth.body()));
                next(first);
                first.call(
                        OpCode.CREATE2,
                        create("/a", ZooDefs.Ids.CREATOR_ALL_ACL).body());
                second.connect(session.getSessionId(), session.getPasswd(), 30_000);
                return "err "
                        + second.call(OpCode.GET_DATA, Requests.get("/a").body())
                                .err();
            }),
            taken(
                            "with another timeout",
                            "20000",
                            (first, session, second) -> ""
                                    + second.connect(session.getSessionId(), session.getPasswd(), 20_000)
                                            .getTimeOut())
                    .butOurs("30000", "A resumed session keeps its timeout"),
            taken(
                    "a wrong password",
                    "timeout 0, session 0, password 0; closed",
                    (first, session, second) ->
                            tell(second.connect(session.getSessionId(), new byte[16], 30_000)) + next(second)),
            taken("a wrong password leaves the session as it is", "closed", (first, session, second) -> {
                        second.connect(session.getSessionId(), new byte[16], 30_000);
                        return fate(first);
                    })
                    .butOurs("open", "A wrong session password does not affect"),
            taken(
                    "a wrong password does not end the session",
                    "timeout 30000, session new",
                    (first, session, second) -> {
                        second.connect(session.getSessionId(), new byte[16], 30_000);
                        try (RawClient third = new RawClient(first.port())) {
                            return tell(third.connect(session.getSessionId(), session.getPasswd(), 30_000));
                        }
                    }),
            taken("a session that was ended", "timeout 0, session 0", (first, session, second) -> {
                first.call(OpCode.CLOSE_SESSION);
                return tell(second.connect(session.getSessionId(), session.getPasswd(), 30_000)) + next(second);
            }),
            taken("a session whose connection broke", "err 0", (first, session, second) -> {
                first.call(OpCode.CREATE2, create("/a", EPHEMERAL).body());
                first.close();
                second.connect(0, new byte[16], 30_000);
                return "err " + second.call(OpCode.EXISTS, exists("/a").body()).err();
            }),
            // ended
            see("closeSession is answered, then closed", "err 0, zxid step 1: [], then closed", closeSession()),
            see(
                    "closeSession deletes ephemeral nodes",
                    "err -101",
                    create("/a", EPHEMERAL),
                    closeSession(),
                    exists("/a")),
            see("closeSession leaves others", "err 0", create("/a"), closeSession(), exists("/a")),
            see(
                    "ephemeral nodes end in one transaction",
                    "[step 5 deleted /a, step 5 deleted /b]",
                    create("/a", EPHEMERAL),
                    create("/b", EPHEMERAL),
                    watchExists("/a").by(1),
                    watchExists("/b").by(1),
                    closeSession()),
            taken("what comes behind closeSession is not done", "err -101", (first, session, second) -> {
                first.send(OpCode.CLOSE_SESSION);
                first.send(OpCode.CREATE2, create("/a").body());
                String last = next(first);
                while (!last.startsWith("closed")) { // ZooKeeper may say before that the session has expired
                    last = next(first);
                }
                second.connect(0, new byte[16], 30_000);
                return "err " + second.call(OpCode.EXISTS, exists("/a").body()).err();
            }));

    private SessionObservations() {}

    private static Observation taken(String name, String seen, SecondAct act) {
        return on(name, seen, port -> {
            try (RawClient first = new RawClient(port);
                    RawClient second = new RawClient(port)) {
                return act.play(first, first.connect(0, new byte[16], 30_000), second);
            }
        });
    }

    private static String compare(ConnectResponse one, ConnectResponse other) {
        return (one.getSessionId() == other.getSessionId() ? "same" : "other") + " number, "
                + (Arrays.equals(one.getPasswd(), other.getPasswd()) ? "same" : "other") + " password";
    }

    private static String connectBytes(int port, int length) throws IOException {
        try (RawClient client = new RawClient(port)) {
            client.sendFrame(
                    Arrays.copyOf(Records.bytes(new ConnectRequest(0, 0, 9_000, 0, new byte[16], false)), length));
            return "" + client.readFrame().length;
        } catch (EOFException | SocketException e) {
            return "closed";
        }
    }

    private static String about(int port, Function<ConnectResponse, Object> what) throws IOException {
        try (RawClient client = new RawClient(port)) {
            return what.apply(client.connect(0, new byte[16], 9_000)).toString();
        }
    }

    private static String timeout(int port, int wishMs) throws IOException {
        try (RawClient client = new RawClient(port)) {
            return "" + client.connect(0, new byte[16], wishMs).getTimeOut();
        }
    }

    private static String first(int port, ConnectRequest request) throws IOException {
        try (RawClient client = new RawClient(port)) {
            return tell(client.connect(request)) + fate(client);
        } catch (EOFException | SocketException e) {
            return "closed; ";
        }
    }

    private static String tell(ConnectResponse session) {
        int password = 0;
        for (byte b : session.getPasswd()) {
            password |= b;
        }
        return "timeout " + session.getTimeOut() + ", session " + (session.getSessionId() == 0 ? "0" : "new")
                + ", password " + (password == 0 ? "0" : "given") + "; ";
    }
}
