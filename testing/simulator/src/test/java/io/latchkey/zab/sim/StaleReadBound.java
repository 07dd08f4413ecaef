package io.latchkey.zab.sim;

import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.ZabConfig;

/**
 * Checks that a server that receives nothing from its peers stops serving after the peer timeout and the election grace
 * period, whether or not a client reads from it. A leader that is synchronizing a peer has the longer timeout for that.
 */
final class StaleReadBound {
    private final Simulation sim;
    private final Zab zab;
    private final ZabConfig config;
    private final int graceTicks;
    private final Verdict verdict;
    private int silentTicks;
    private boolean synchronizing;

    StaleReadBound(Simulation sim, Zab zab, ZabConfig config, int graceTicks) {
        this.sim = sim;
        this.zab = zab;
        this.config = config;
        this.graceTicks = graceTicks;
        verdict = new Verdict(sim.clock());
    }

    void onPeerFrame() {
        silentTicks = 0;
    }

    void afterTick(boolean serving) {
        silentTicks = Quorums.isQuorum(zab.quorum(), member -> member.id() == config.self()) ? 0 : silentTicks + 1;
        if (silentTicks == config.syncLimitTicks() + 1) {
            synchronizing = zab.role() == Role.LEADING
                    && zab.status().learners().stream().anyMatch(peer -> peer.linked() && !peer.upToDate());
        }
        if (serving && silentTicks > config.syncLimitTicks() + graceTicks + 1) {
            verdict.that(
                    synchronizing && silentTicks <= config.initLimitTicks() + graceTicks + 1,
                    "StaleReadBound",
                    () -> config.self() + " still serves after " + silentTicks + " ticks without a peer");
            sim.rareStates().saw(RareState.PARTITIONED_WHILE_SYNCHRONIZING);
        }
    }
}
