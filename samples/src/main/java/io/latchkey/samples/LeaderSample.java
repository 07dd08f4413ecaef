package io.latchkey.samples;

import io.latchkey.client.LeaderElection;
import io.latchkey.client.Leadership;
import io.latchkey.client.LeadershipListener;
import io.latchkey.client.LockClient;
import io.latchkey.client.LossReason;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Campaigns for leadership until stopped. */
@Command(
        name = "leader",
        description = "Join a leader election.",
        footer = {
            "  latchkey-sample leader     run in three terminals; stop the leader (Ctrl-C) and the next"
                    + " candidate takes over.",
            "  If the leader is killed (kill -9), failover waits for its session to expire."
        })
final class LeaderSample extends SampleCommand {
    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/captain",
            description = "Election name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "86400",
            converter = SecondsConverter.class,
            description = "Number of seconds to stay in the election. Default: until Ctrl-C.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        try (LockClient client = LockClient.connect(options());
                LeaderElection election = client.election(name)) {
            election.join(new Announcer(), Thread::startVirtualThread);
            System.out.println("candidate for " + election.name() + "; waiting to be elected ...");
            TimeUnit.SECONDS.sleep(time.toSeconds());
            return DONE;
        }
    }

    private record Announcer() implements LeadershipListener {
        @Override
        public void onElected(Leadership leadership) {
            System.out.println("ELECTED, epoch " + leadership.epoch());
        }

        @Override
        public void onLost(Leadership leadership, LossReason reason) {
            System.out.println("no longer leader (" + reason + "); rejoining the election ...");
        }
    }
}
