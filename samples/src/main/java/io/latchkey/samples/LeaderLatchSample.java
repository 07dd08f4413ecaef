package io.latchkey.samples;

import io.latchkey.client.LeaderLatch;
import io.latchkey.client.LeaderLatchListener;
import io.latchkey.client.LockClient;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a periodic job only on the instance that currently leads. */
@Command(
        name = "leader-latch",
        description = "Run a job every second, but only while this process is the leader.",
        footer = {"  latchkey-sample leader-latch     in two terminals; stop the leader and the other takes over."})
final class LeaderLatchSample extends SampleCommand {
    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/scheduler",
            description = "Election name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "86400",
            converter = SecondsConverter.class,
            description = "Number of seconds to run. Default: until Ctrl-C.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        try (LockClient client = LockClient.connect(options());
                LeaderLatch latch = client.leaderLatch(name)) {
            latch.addListener(new Announcer());
            latch.start();
            if (!latch.await(Duration.ofSeconds(1))) {
                System.out.println("another process leads " + name + "; standing by");
            }
            for (long second = 0; second < time.toSeconds(); second++) {
                if (latch.hasLeadership()) {
                    System.out.println("running the job");
                }
                TimeUnit.SECONDS.sleep(1);
            }
            return DONE;
        }
    }

    private record Announcer() implements LeaderLatchListener {
        @Override
        public void isLeader() {
            System.out.println("this process is the leader");
        }

        @Override
        public void notLeader() {
            System.out.println("this process is no longer the leader");
        }
    }
}
