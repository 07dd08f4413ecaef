package io.latchkey.server.zk;

import static io.latchkey.server.zk.Observation.connectionState;
import static io.latchkey.server.zk.Observation.next;
import static io.latchkey.server.zk.Observation.on;
import static io.latchkey.server.zk.Requests.create;
import static io.latchkey.server.zk.Requests.exists;

import io.latchkey.protocol.OpCode;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.zookeeper.proto.CreateRequest;

/** Conformance cases for malformed and maximum-size frames: the response, and whether the connection stays open. */
final class FrameObservations {
    private static final int FRAME_BYTES_MAX = 1_048_575;
    /** The size of a create request for {@code /a}, excluding its data. */
    private static final int CREATE_BYTES = 49;

    static final List<Observation> ALL = all();

    private FrameObservations() {}

    private static List<Observation> all() {
        List<Observation> all = new ArrayList<>(List.of(
                // Frame lengths
                sent("a length of -1", "closed", "ffffffff"),
                sent("the smallest length", "closed", "80000000"),
                sent("the largest length", "closed", "7fffffff"),
                sent("a length beyond jute.maxbuffer", "closed", "00100000"),
                sent("an empty frame", "closed", "00000000"),
                sent("a frame that ends within its header", "closed", "00000004" + "00000001"),
                on("the longest frame", "reply to 1 err 0; open", port -> longFrame(port, FRAME_BYTES_MAX)),
                on("a frame that is a byte longer", "closed", port -> longFrame(port, FRAME_BYTES_MAX + 1)),
                // Malformed records
                sent("a path that extends past its frame", "reply to 7 err -5; open", frame(3, "7fffffff" + "00")),
                sent("a path of a length below -1", "", frame(3, "fffffffe" + "00")),
                sent("a path that is not UTF-8", "", frame(3, "00000002" + "2fff" + "00")),
                sent(
                        "trailing bytes after a record",
                        "reply to 7 err -101; open",
                        frame(3, "00000002" + "2f61" + "00" + "99")),
                sent("a flag of 2", "reply to 7 err -101; open", frame(3, "00000002" + "2f61" + "02")),
                sent(
                        "data that extends past its frame",
                        "reply to 7 err -5; open",
                        frame(5, "00000002" + "2f61" + "7fffffff")),
                sent(
                        "an ACL count above the number of entries",
                        "reply to 7 err -5; open",
                        frame(1, "00000002" + "2f61" + "00000000" + "7fffffff")),
                sent("a multi without its terminator", "reply to 7 err -5; open", frame(14, "")),
                sent(
                        "a multi in a multi",
                        "",
                        frame(14, "0000000e" + "00" + "ffffffff" + "ffffffff" + "01" + "ffffffff")),
                sent("a multi with an unknown opcode", "", frame(14, "000003e7" + "00" + "ffffffff")),
                sent("a ping with a body", "open", frame(11, "0102")),
                // Internal and unknown request types
                sent("request 0", "reply to 7 err -6; closed", frame(0, "")),
                sent("request 999", "reply to 7 err -6; closed", frame(999, "")),
                sent(
                        "a check outside a multi",
                        "reply to 7 err -6; closed",
                        frame(13, "00000002" + "2f61" + "00000000")),
                sent("createSession", "reply to 7 err -5; open", frame(-10, ""))
                        .withKnownDifference(
                                "reply to 7 err -6; closed", "deleteContainer and createSession from a client"),
                sent("the error transaction", "reply to 7 err -6; closed", frame(-1, "")),
                sent("deleteContainer", "closed", frame(20, "00000002" + "2f61"))
                        .withKnownDifference(
                                "reply to 7 err -6; closed", "deleteContainer and createSession from a client"),
                // Ordering and xids
                on(
                        "any xid is accepted, including a duplicate",
                        "reply to -77 err -101; reply to -77 err -101; open",
                        port -> withXids(port, -77, -77)),
                on(
                        "responses are in request order",
                        "reply to 3 err -101; reply to 2 err -101; open",
                        port -> withXids(port, 3, 2)),
                on("200 times a write, a ping and a read", "in order", FrameObservations::pipelined),
                on("a frame that arrives byte by byte", "reply to 5 err -101; open", FrameObservations::byteByByte),
                // Other protocols
                first("an HTTP request", "closed", "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"),
                first("an unknown four-letter word", "closed", "abcd"),
                first("an uppercase four-letter word", "closed", "RUOK"),
                first("a TLS client", "closed", "\u0016\u0003\u0001\u0002")));
        int[] types = {1, 2, 3, 4, 5, 6, 7, 8, 9, 12, 15, 16, 17, 18, 19, 21, 22, 101, 103, 104, 105, 106};
        for (int type : types) {
            all.add(sent("request " + OpCode.of(type) + " without a body", "reply to 7 err -5", frame(type, "")));
        }
        return List.copyOf(all);
    }

    private static String frame(int type, String body) {
        return String.format("%08x%08x%08x%s", 8 + body.length() / 2, 7, type, body);
    }

    /** Sends the bytes on an established session, and observes the response and whether the connection stays open. */
    private static Observation sent(String name, String expected, String hex) {
        return on(name, expected, port -> {
            try (RawClient client = RawClient.opened(port)) {
                client.sendBytes(HexFormat.of().parseHex(hex));
                return nextFrameAndState(client);
            }
        });
    }

    private static String nextFrameAndState(RawClient client) throws IOException {
        String next = next(client);
        if (next.contains(" err -6; ")) { // ZooKeeper may still respond to a ping before it closes the connection.
            client.expectClosed();
            return next + "closed; ";
        }
        return next.equals("closed; ") ? next : next + connectionState(client);
    }

    /** Sends the text instead of a connect request, and observes what the server does next. */
    private static Observation first(String name, String expected, String text) {
        return on(name, expected, port -> {
            try (RawClient client = new RawClient(port)) {
                client.sendBytes(text.getBytes(StandardCharsets.ISO_8859_1));
                return next(client);
            }
        });
    }

    private static String longFrame(int port, int length) throws IOException {
        try (RawClient client = RawClient.opened(port)) {
            byte[] data = new byte[length - CREATE_BYTES];
            byte[] frame = RawClient.request(1, 1, new CreateRequest("/a", data, Requests.OPEN, 0));
            if (frame.length != length) {
                throw new AssertionError("a frame of " + frame.length);
            }
            client.sendFrame(frame);
            return nextFrameAndState(client);
        } catch (SocketException e) {
            return "closed; "; // closed before the whole frame was sent
        }
    }

    private static String withXids(int port, int first, int second) throws IOException {
        try (RawClient client = RawClient.opened(port)) {
            client.sendFrame(RawClient.request(first, 3, exists("/a").body()));
            client.sendFrame(RawClient.request(second, 3, exists("/a").body()));
            return next(client) + next(client) + connectionState(client);
        }
    }

    /**
     * Sends all requests before reading a response. Each read must see the preceding write, and zxids must not
     * decrease.
     */
    private static String pipelined(int port) throws IOException {
        try (RawClient client = RawClient.opened(port)) {
            for (int i = 0; i < 200; i++) {
                client.sendFrame(RawClient.request(2 * i, 1, create("/n" + i).body()));
                client.sendFrame(RawClient.request(-2, OpCode.PING.type()));
                client.sendFrame(
                        RawClient.request(2 * i + 1, 3, exists("/n" + i).body()));
            }
            long zxid = 0;
            for (int i = 0; i < 200; i++) {
                for (int xid : new int[] {2 * i, -2, 2 * i + 1}) {
                    RawClient.Reply reply = client.read();
                    if (reply.xid() != xid || reply.err() != 0 || reply.zxid() < zxid) {
                        return "out of order at " + i + ": " + reply;
                    }
                    zxid = reply.zxid();
                }
            }
            return "in order";
        }
    }

    private static String byteByByte(int port) throws IOException {
        try (RawClient client = RawClient.opened(port)) {
            for (byte b : HexFormat.of().parseHex("0000000f" + "00000005" + "00000003" + "00000002" + "2f61" + "00")) {
                client.sendBytes(new byte[] {b});
            }
            return nextFrameAndState(client);
        }
    }
}
