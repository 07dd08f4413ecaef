package io.latchkey.zab.sim;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.runtime.peers.PeerFrames;
import java.util.List;
import java.util.function.Supplier;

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

    /**
     * A message on its way, by the real codec.
     *
     * @return to be called when it arrives
     */
    Supplier<Message> carry(SimNode from, SimNode to, Message m) {
        if (m instanceof Message.Snap) {
            return () -> m;
        }
        Program sender = from.program();
        Program receiver = to.program();
        boolean newest = sim.mistake().speaksNewestVersion();
        List<byte[]> frames = PeerFrames.write(m, newest ? sender.peerMax() : sender.versionWith(receiver));
        sim.rareStates().sawIf(sender != receiver && m instanceof Message.Propose, RareState.VERSIONS_MIXED);
        return () -> read(frames, to);
    }

    private Message read(List<byte[]> frames, SimNode to) {
        try {
            Message m = PeerFrames.read(frames, to.program().peerMax());
            if (m instanceof Message.CommitIfDurable && !to.program().commitsIfDurable()) {
                throw new FormatException("unknown kind of frame: " + m);
            }
            return m;
        } catch (FormatException e) {
            throw new SimFailure("Versions", to + " is told what it does not understand: " + e.getMessage());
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
