package io.latchkey.samples;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LossReason;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** What the samples share: where the servers are, and something that takes time. */
@Command(sortOptions = false, optionListHeading = "%n", footerHeading = "%nTry:%n")
abstract class SampleCommand implements Callable<Integer> {
    static final int DONE = 0;
    static final int LOST = 1;
    private static final Duration CONNECT_TIMEOUT_MIN = Duration.ofSeconds(4);

    @Option(
            names = "--server",
            order = 100, // behind the sample's own
            paramLabel = "HOST:PORT[,...]",
            defaultValue = "localhost:2181",
            description = "Connect string. Default: ${DEFAULT-VALUE}.")
    String servers = "";

    @Option(
            names = "--session",
            order = 101,
            paramLabel = "N",
            defaultValue = "10",
            converter = Seconds.class,
            description = "Session timeout in seconds. Default: ${DEFAULT-VALUE}.")
    Duration session = Duration.ZERO;

    /** How to connect. */
    final ClientOptions options() {
        // somebody who allows long silences has a busy machine, which may also take long to connect
        Duration half = session.dividedBy(2);
        return ClientOptions.builder(servers)
                .sessionTimeout(session)
                .connectTimeout(half.compareTo(CONNECT_TIMEOUT_MIN) > 0 ? half : CONNECT_TIMEOUT_MIN)
                .build();
    }

    /**
     * Works for some time, or until what it works under is lost. Here it only waits; real work looks at
     * {@code isValid()} between its steps, or is interrupted by {@code onLost}.
     *
     * @param lost of a lease, or of what else lives as long as the session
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

    /** Reads a number of seconds, up to a day. */
    static final class Seconds implements ITypeConverter<Duration> {
        private static final Pattern TEXT = Pattern.compile("\\d{1,5}");
        private static final Duration LONGEST = Duration.ofDays(1);

        @Override
        public Duration convert(String text) {
            if (!TEXT.matcher(text).matches() || Long.parseLong(text) > LONGEST.toSeconds()) {
                throw new TypeConversionException(
                        "'" + text + "' must be a number of seconds from 0 to " + LONGEST.toSeconds());
            }
            return Duration.ofSeconds(Long.parseLong(text));
        }
    }
}
