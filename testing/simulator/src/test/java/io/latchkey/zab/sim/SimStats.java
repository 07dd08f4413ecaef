package io.latchkey.zab.sim;

/** The statistics of one or more runs. */
final class SimStats {
    long seeds;
    long steps;
    long simulatedMs;
    long committed;
    long epochs;
    long crashes;
    long snaps;
    long truncations;
    long requests;
    long reads;
    long expiries;
    long grants; // lock grants
    long handoffs; // grants to clients that had waited

    void add(SimStats other) {
        seeds += other.seeds;
        steps += other.steps;
        simulatedMs += other.simulatedMs;
        committed += other.committed;
        epochs += other.epochs;
        crashes += other.crashes;
        snaps += other.snaps;
        truncations += other.truncations;
        requests += other.requests;
        reads += other.reads;
        expiries += other.expiries;
        grants += other.grants;
        handoffs += other.handoffs;
    }
}
