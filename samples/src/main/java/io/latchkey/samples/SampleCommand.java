package io.latchkey.samples;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LossReason;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Base class of the samples, with the connection options and simulated work. */
@Command(sortOptions = false, optionListHeading = "%n", footerHeading = "%nTry:%n")
abstract class SampleCommand implements Callable<Integer> {
    static final int DONE = 0;
    static final int LOST = 1;
    private static final Duration CONNECT_TIMEOUT_MIN = Duration.ofSeconds(4);

    @Option(
            names = "--server",
            order = 100, // After the sample's own options.
            paramLabel = "HOST:PORT[,...]",
            defaultValue = "localhost:2181",
            description = "Connect string. Default: ${DEFAULT-VALUE}.")
    String servers = "";

    @Option(
            names = "--session",
            order = 101,
            paramLabel = "N",
            defaultValue = "10",
            converter = SecondsConverter.class,
            description = "Session timeout in seconds. Default: ${DEFAULT-VALUE}.")
    Duration session = Duration.ZERO;

    /** Returns the client options. */
    final ClientOptions options() {
        return optionsBuilder().build();
    }

    final ClientOptions.Builder optionsBuilder() {
        // A long session timeout suggests a busy machine, which may also be slow to connect.
        Duration half = session.dividedBy(2);
        return ClientOptions.builder(servers)
                .sessionTimeout(session)
                .connectTimeout(half.compareTo(CONNECT_TIMEOUT_MIN) > 0 ? half : CONNECT_TIMEOUT_MIN);
    }

    /**
     * Simulates work for the given time, or until the lease is lost. Real work would check {@code isValid()} between
     * steps, or be interrupted by {@code onLost}.
     *
     * @param lost the loss signal of a lease or another session-scoped resource
     * @return an exit code
     */
    static int work(CompletionStage<LossReason> lost, Duration time) throws InterruptedException, ExecutionException {
        try {
            LossReason reason = lost.toCompletableFuture().get(time.toMillis(), TimeUnit.MILLISECONDS);
            System.out.println(
                    "LOST: " + reason + "; stopping immediately because other processes continue without this one.");
            return LOST;
        } catch (TimeoutException e) {
            return DONE;
        }
    }
}
