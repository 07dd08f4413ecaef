package io.latchkey.server.zk;

import io.latchkey.protocol.OpCode;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a client can see on the wire.
 *
 * @param seen what ZooKeeper's answer contains, so that the observation is of what its name says
 * @param ours what our answer contains instead; null if it is the same
 * @param reason why: the beginning of a line in the manual's table of differences
 */
record Observation(
        String name,
        String seen,
        Scene scene,
        @Nullable String ours,
        @Nullable String reason) {
    /** Asks a server, and tells what came in words that don't depend on the server. */
    interface Scene {
        String play(int port) throws IOException;
    }

    /** The answer to the last of the requests, and the events that it causes. */
    static Observation see(String name, String seen, Command... commands) {
        return on(name, seen, port -> play(port, commands));
    }

    /** What a scene tells that does more than to send requests one after the other. */
    static Observation on(String name, String seen, Scene scene) {
        return new Observation(name, seen, scene, null, null);
    }

    /** The same, where we answer otherwise for a reason. */
    Observation butOurs(String differs, String why) {
        return new Observation(name, seen, scene, differs, why);
    }

    private static String play(int port, Command... commands) throws IOException {
        int clients = 1;
        for (Command command : commands) {
            clients = Math.max(clients, command.client() + 1);
        }
        StringBuilder all = new StringBuilder();
        try (ConformanceTarget side = new ConformanceTarget(port, clients)) {
            for (int step = 1; step <= commands.length; step++) {
                all.append("\n  step ").append(step).append(", ").append(commands[step - 1]);
                all.append("\n    ").append(side.play(step, commands[step - 1]));
            }
        }
        return all.toString();
    }

    /** The next frame that the server sends to the client, or that there is none because it closes. */
    static String next(RawClient client) throws IOException {
        try {
            RawClient.Reply reply = client.read();
            String what = reply.xid() == -1 ? "event " + reply.event().getPath() : "reply to " + reply.xid();
            return what + " err " + reply.err() + "; ";
        } catch (EOFException | SocketException e) {
            return "closed; ";
        }
    }

    /** Whether the server still answers the client. */
    static String fate(RawClient client) throws IOException {
        try {
            client.sendFrame(RawClient.request(-2, OpCode.PING.type()));
        } catch (SocketException e) {
            return "closed; ";
        }
        String next = next(client);
        return next.startsWith("reply to -2 ") ? "open; " : next;
    }

    @Override
    public String toString() {
        return name;
    }
}
