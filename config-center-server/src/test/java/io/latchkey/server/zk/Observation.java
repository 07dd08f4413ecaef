package io.latchkey.server.zk;

import io.latchkey.protocol.OpCode;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import org.jspecify.annotations.Nullable;

/**
 * One conformance case: a behavior that a client can observe on the wire.
 *
 * @param expected text that ZooKeeper's result must contain, which proves that the case tests what its name states
 * @param ours text that Latchkey's result contains instead, or null if the results are equal
 * @param reason the start of the row that explains the difference in the manual's table of differences
 */
record Observation(
        String name,
        String expected,
        Scenario scenario,
        @Nullable String ours,
        @Nullable String reason) {
    /** Runs against a server and describes the result in server-independent terms. */
    interface Scenario {
        String play(int port) throws IOException;
    }

    /** Observes the response to the last request and the watch events that it triggers. */
    static Observation observe(String name, String expected, Command... commands) {
        return on(name, expected, port -> play(port, commands));
    }

    /** Observes a scenario that is more than a sequence of requests. */
    static Observation on(String name, String expected, Scenario scenario) {
        return new Observation(name, expected, scenario, null, null);
    }

    /** Returns this case with a documented difference from ZooKeeper. */
    Observation withKnownDifference(String differs, String documentedAs) {
        return new Observation(name, expected, scenario, differs, documentedAs);
    }

    private static String play(int port, Command... commands) throws IOException {
        int clients = 1;
        for (Command command : commands) {
            clients = Math.max(clients, command.client() + 1);
        }
        StringBuilder all = new StringBuilder();
        try (ConformanceTarget target = new ConformanceTarget(port, clients)) {
            for (int step = 1; step <= commands.length; step++) {
                all.append("\n  step ").append(step).append(", ").append(commands[step - 1]);
                all.append("\n    ").append(target.play(step, commands[step - 1]));
            }
        }
        return all.toString();
    }

    /** Describes the next frame from the server, or reports that the connection was closed. */
    static String next(RawClient client) throws IOException {
        try {
            RawClient.Reply reply = client.read();
            String what = reply.xid() == -1 ? "event " + reply.event().getPath() : "reply to " + reply.xid();
            return what + " err " + reply.err() + "; ";
        } catch (EOFException | SocketException e) {
            return "closed; ";
        }
    }

    /** Pings the server to find out whether the connection is still open. */
    static String connectionState(RawClient client) throws IOException {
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
