package io.latchkey.zab.disk;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks and summarizes consecutive runs of a server on one data directory. */
final class CrashStatistics {
    private final String crashKind;
    private final int rounds;
    private int runs;
    private int crashedBeforeServing;
    private int withStopReason;
    private long lastAcknowledged = -1;

    /**
     * @param crashKind the kind of crash that ends each run
     */
    CrashStatistics(String crashKind, int rounds) {
        this.crashKind = crashKind;
        this.rounds = rounds;
    }

    /**
     * @param acknowledged the last acknowledged write, or -1 if there is none
     */
    void add(ServerRun run, long acknowledged) {
        runs++;
        check(run);
        crashedBeforeServing += run.serves() ? 0 : 1;
        withStopReason += run.stopReason() == null ? 0 : 1;
        lastAcknowledged = Math.max(lastAcknowledged, acknowledged);
        System.out.printf(
                "%s %d of %d: %s, acknowledged up to %d%s%n",
                crashKind,
                runs,
                rounds,
                run.serves() ? "recovered up to " + run.recovered() : "did not serve yet",
                acknowledged,
                run.stopReason() == null ? "" : "; " + run.stopReason());
    }

    boolean isLoss(ServerRun run) {
        return run.serves() && run.recovered() < lastAcknowledged;
    }

    void check(ServerRun run) {
        assertThat(isLoss(run))
                .as("%s %d: acknowledged write %d is missing. %s", crashKind, runs, lastAcknowledged, run.log())
                .isFalse();
    }

    void print() {
        System.out.printf(
                "RESULT %d ends by a %s, %d of them before the server served: %d writes acknowledged, none lost; %d"
                        + " servers reported why they stopped%n",
                runs, crashKind, crashedBeforeServing, lastAcknowledged + 1, withStopReason);
    }
}
