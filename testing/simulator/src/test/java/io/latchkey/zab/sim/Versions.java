package io.latchkey.zab.sim;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.runtime.peers.PeerFrames;
import java.util.List;

/** The versions of the program that the nodes run: all the same, or, in a part of the runs, mixed by upgrades. */
final class Versions {
    private final Simulation sim;
    private final boolean mixed;
    private final Program first;
    private final Program last;

    Versions(Simulation sim) {
        this.sim = sim;
        SimRandom dice = SimRandom.of(sim.setup().seed(), SimRandom.Of.VERSIONS, 0);
        boolean drawn = isDrawn(dice);
        mixed = drawn && (sim.mistake() == Mutation.NONE || sim.mistake().speaksNewestVersion());
        first = mixed ? dice.of(List.of(Program.BEFORE, Program.PRESENT, Program.NEXT)) : Program.PRESENT;
        last = mixed ? first.plus(dice.between(1, 2)) : Program.PRESENT;
    }

    /** Whether there are upgrades in a run with these random choices: drawn first of all. */
    static boolean isDrawn(SimRandom dice) {
        return dice.oneIn(16);
    }

    boolean areMixed() {
        return mixed;
    }

    /** What all begin with. */
    Program first() {
        return first;
    }

    /** What all are to have in the end. */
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
        boolean newest = sim.mistake().speaksNewestVersion();
        return PeerFrames.withVersion(frame, newest ? sender.peerMax() : sender.versionWith(to.program()));
    }

    /** Checks that the receiver supports the frame's version, and returns the frame in the present version. */
    byte[] received(SimNode to, byte[] frame) {
        if (frame[0] > to.program().peerMax()) {
            throw new SimFailure("Versions", to + " received a frame of the unsupported version " + frame[0]);
        }
        return PeerFrames.withVersion(frame, PeerFrames.PRESENT);
    }

    void onReceive(SimNode to, Message m) {
        if (m instanceof Message.CommitIfDurable && !to.program().commitsIfDurable()) {
            throw new SimFailure("Versions", to + " received the unsupported message " + m);
        }
    }

    /** The faults are over: who is down, or is not understood by the others, gets the last version. */
    void onFaultsEnd() {
        for (SimNode node : sim.nodes()) {
            if (mixed && (!node.isUp() || !node.program().speaksWith(last))) {
                node.crashIfUp();
                node.setProgram(last);
            }
        }
    }
}
