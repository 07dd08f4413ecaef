package io.latchkey.zab.sim;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.runtime.peers.PeerFrames;
import java.util.List;

/** The versions that the servers run: identical, or mixed by upgrades in some of the runs. */
final class Versions {
    private final Simulation sim;
    private final boolean mixed;
    private final Program first;
    private final Program last;

    Versions(Simulation sim) {
        this.sim = sim;
        SimRandom random = SimRandom.of(sim.setup().seed(), SimRandom.Of.VERSIONS, 0);
        boolean drawn = isDrawn(random);
        mixed = drawn && (sim.mutation() == Mutation.NONE || sim.mutation().alwaysUsesNewestVersion());
        first = mixed ? random.of(List.of(Program.BEFORE, Program.PRESENT, Program.NEXT)) : Program.PRESENT;
        last = mixed ? first.plus(random.between(1, 2)) : Program.PRESENT;
    }

    /** Returns whether the run has upgrades. This must be the first value drawn from the stream. */
    static boolean isDrawn(SimRandom random) {
        return random.oneIn(16);
    }

    boolean areMixed() {
        return mixed;
    }

    /** Returns the initial version of all servers. */
    Program first() {
        return first;
    }

    /** Returns the target version of all servers. */
    Program last() {
        return last;
    }

    void onSend(SimNode from, SimNode to, Message m) {
        sim.rareStates()
                .sawIf(from.program() != to.program() && m instanceof Message.Propose, RareState.VERSIONS_MIXED);
    }

    /** Returns the frame in the version that the sender uses for this receiver. */
    byte[] sent(SimNode from, SimNode to, byte[] frame) {
        Program sender = from.program();
        boolean newest = sim.mutation().alwaysUsesNewestVersion();
        return PeerFrames.withVersion(frame, newest ? sender.peerMax() : sender.versionWith(to.program()));
    }

    /** Checks that the receiver supports the frame's version, and returns the frame in the current version. */
    byte[] received(SimNode to, byte[] frame) {
        if (frame[0] > to.program().peerMax()) {
            throw new SimFailure("Versions", to + " received a frame of the unsupported version " + frame[0]);
        }
        return PeerFrames.withVersion(frame, PeerFrames.CURRENT_VERSION);
    }

    /** After the fault phase, upgrades every server that is down or incompatible to the target version. */
    void onFaultsEnd() {
        for (SimNode node : sim.nodes()) {
            if (mixed && (!node.isUp() || !node.program().isCompatibleWith(last))) {
                node.crashIfUp();
                node.setProgram(last);
            }
        }
    }
}
