package io.latchkey.testing.schedules;

import io.latchkey.testing.schedules.Pipeline.Feature;
import java.util.function.Consumer;

/** What another thread does while an event loop submits one write to a {@link Pipeline}. */
enum Scenario {
    /** Two event loops compete for the turn, and the log thread may run the turn that acknowledges. */
    BORROWED_TURNS(Pipeline::submit, 2),

    /** The journal passes between an event loop and the log thread. */
    EVENT_LOOP_WRITES(Pipeline::submit, 2, Feature.LOOP_WRITES, Feature.STALLS),

    /** Input and durable tickets arrive during a borrowed turn. */
    STALLED_TURNS(Pipeline::submit, 2, Feature.STALLS),

    /** The engine thread finishes a turn that exceeded its budget. */
    UNFINISHED_TURNS(Pipeline::submit, 2, Feature.NO_BUDGET),

    /** Input that was held back must be processed when the disk catches up. */
    BACKPRESSURE(Pipeline::submit, 2, Feature.BACKPRESSURE, Feature.LOOP_WRITES),

    /** A tick wakes the engine thread, which races with the event loop for a promised turn. */
    TICK(Pipeline::tick, 1, Feature.LOOP_WRITES),

    /** Frames reach the engine once and in order. */
    PEER_FRAMES(Pipeline::receiveFrames, 3),

    /** The server shuts down while the write may be in flight. */
    SHUTDOWN(Pipeline::close, 1, Feature.LOOP_WRITES, Feature.STALLS),

    /** A disk error stops the engine, and nothing is acknowledged or written afterwards. */
    FAILED_FSYNC(Pipeline::submit, 2, Feature.LOOP_WRITES, Feature.FSYNC_FAILS);

    final Consumer<Pipeline> otherThread;
    final int writes;
    final Feature[] features;

    Scenario(Consumer<Pipeline> otherThread, int writes, Feature... features) {
        this.otherThread = otherThread;
        this.writes = writes;
        this.features = features;
    }
}
