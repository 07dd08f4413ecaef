package io.latchkey.bench;

import io.latchkey.bench.Comparison.Rounds;
import io.latchkey.bench.Comparison.SliceRunner;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of commands that measure several targets in alternating rounds. */
final class RoundOptions {
    private static final int LATER_WARM_UP_PART = 4;
    private static final int SLICE_WARM_UP_PART = 5;

    @Option(
            names = "--rounds",
            defaultValue = "12",
            paramLabel = "N",
            description = "Measured rounds per workload. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--warm-up",
            defaultValue = "30",
            paramLabel = "S",
            description = "Seconds of unmeasured load on each target before the first workload, and a quarter of"
                    + " that before each later one. Default: ${DEFAULT-VALUE}.")
    private double warmUpSeconds;

    void check(MeasuringCommand command) {
        command.check(rounds >= 1 && rounds <= 1_000, "--rounds must be between 1 and 1000, but is " + rounds);
        command.check(
                warmUpSeconds >= 0 && warmUpSeconds <= 600,
                "--warm-up must be between 0 and 600, but is " + warmUpSeconds);
    }

    int rounds() {
        return rounds;
    }

    double warmUpSeconds() {
        return warmUpSeconds;
    }

    /** Returns the warm-up for targets that have already run another workload. */
    double laterWarmUpSeconds() {
        return warmUpSeconds / LATER_WARM_UP_PART;
    }

    /** Warms up the targets and then measures them, in alternating slices. Returns one series per target. */
    List<MeasurementSeries> alternate(List<SliceRunner> targets, double warmUp, double sliceSeconds)
            throws IOException, InterruptedException {
        double lead = sliceSeconds / SLICE_WARM_UP_PART;
        Rounds.of((int) Math.ceil(warmUp / (lead + sliceSeconds)), lead, sliceSeconds, targets);
        return Rounds.of(rounds, lead, sliceSeconds, targets).series();
    }
}
