package io.latchkey.cli.config.publish;

import io.latchkey.cli.config.delivery.DeliveryWait;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of commands that follow a rollout. */
final class FollowOptions {
    @Mixin
    private final GateCheckOption check = new GateCheckOption();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "Keep following a rollout through pauses that end automatically, such as a wait for a restart. Exit"
                            + " with 10 after TIME in total; the rollout continues. Default: the TIME of --wait, otherwise exit at the first pause.")
    private @Nullable Duration timeout;

    @Mixin
    private final DeliveryWait delivery;

    private final long startNanos = System.nanoTime();

    FollowOptions() {
        this(new DeliveryWait());
    }

    FollowOptions(DeliveryWait delivery) {
        this.delivery = delivery;
    }

    DeliveryWait delivery() {
        return delivery;
    }

    GateCheckOption check() {
        return check;
    }

    boolean hasTimeout() {
        return limit() != null;
    }

    boolean hasTimedOut() {
        Duration limit = limit();
        return limit != null && Duration.ofNanos(System.nanoTime() - startNanos).compareTo(limit) >= 0;
    }

    /** Returns the option that limits the time. */
    String timeoutOption() {
        return timeout != null ? "--timeout" : "--wait";
    }

    private @Nullable Duration limit() {
        return timeout != null ? timeout : delivery.timeout();
    }

    /** Rejects these options for a command that does not follow the rollout, such as with "requires --follow". */
    void rejectIf(boolean detached, String rule) {
        delivery.validate();
        if (detached && (check.isGiven() || hasTimeout())) {
            throw new CliException(ExitCode.USAGE, (check.isGiven() ? "--check" : timeoutOption()) + " " + rule);
        }
    }
}
