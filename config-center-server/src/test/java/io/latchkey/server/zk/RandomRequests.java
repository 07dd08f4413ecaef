package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** The same random requests to both servers: every reply, Stat and event must be the same. */
final class RandomRequests {
    private static final int CLIENTS = 3;
    private static final int STEPS = 1_500;
    private static final int HISTORY = 6;

    private RandomRequests() {}

    static void compare(ConformanceServers servers, long seed) throws IOException {
        try (ConformanceTarget theirs = new ConformanceTarget(servers.stockPort(), CLIENTS);
                ConformanceTarget ours = new ConformanceTarget(servers.ourPort(), CLIENTS)) {
            Random random = new Random(seed);
            Commands commands = new Commands(random);
            Deque<String> history = new ArrayDeque<>();
            for (int step = 1; step <= STEPS; step++) {
                Command command =
                        (step % 20 == 1 ? Requests.create("/t") : commands.next()).by(random.nextInt(CLIENTS));
                String expected = theirs.play(step, command);
                history.add("step " + step + ", " + command + "\n  " + expected);
                if (history.size() > HISTORY) {
                    history.remove();
                }
                assertThat(ours.play(step, command))
                        .as("seed %d\n%s", seed, String.join("\n", List.copyOf(history)))
                        .isEqualTo(expected);
            }
        }
    }
}
