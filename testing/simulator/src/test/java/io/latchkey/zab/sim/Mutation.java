package io.latchkey.zab.sim;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.storage.JournalBytes;
import org.jspecify.annotations.Nullable;

/** A mistake that somebody might make, put between the core and the world. This one makes none. */
class Mutation {
    static final Mutation NONE = new Mutation();

    /** What the core sends, on its way out; null if it never leaves. */
    @Nullable
    Message onSend(SimNode node, int to, Message m) {
        return m;
    }

    /** What comes in, on its way to the core; null if it never gets there. */
    @Nullable
    Message onReceive(SimNode node, int from, Message m) {
        return m;
    }

    /** Called after the core has taken the message. */
    void afterReceive(SimNode node, int from, Message m) {}

    /** Whether the core hears at once that this write is durable, though it is not. */
    boolean claimsDurable(SimNode node, WriteKind kind) {
        return false;
    }

    /** Whether the journal gets this write at all. */
    boolean writes(SimNode node, WriteKind kind) {
        return true;
    }

    /** Whether the write overtakes all that is pending. */
    boolean overtakes(SimNode node, WriteKind kind) {
        return false;
    }

    /** What the node finds on its disk. */
    DurableState onRecover(SimNode node, DurableState disk) {
        return disk;
    }

    /** Whether a node goes on after a failed sync. */
    boolean survivesFailedSync() {
        return false;
    }

    /** Whether two proposals that are delivered together change places. */
    boolean swapsDeliveries(SimNode node) {
        return false;
    }

    /** The zxid that a snapshot taken at {@code zxid} is said to be of. */
    long labelsSnapshot(SimNode node, long zxid) {
        return zxid;
    }

    /** Called when a node's role or phase has changed. */
    void onRoleChanged(SimNode node) {}

    /** Whether recovery takes a damaged record for the torn end of the journal. */
    boolean takesDamageForTorn() {
        return false;
    }

    /** Whether a server applies a proposal as soon as it is in its log. */
    boolean appliesUncommitted(SimNode node) {
        return false;
    }

    /** Whether a server speaks its own newest version of the protocol with everybody. */
    boolean speaksNewestVersion() {
        return false;
    }

    /** What is done wrong with the bytes of a journal. */
    JournalBytes.Mistake journalMistake() {
        return JournalBytes.Mistake.NONE;
    }

    /** Whether recovery takes a torn record for whole. */
    boolean ignoresChecksums() {
        return false;
    }

    /** Returns the transaction that the server applies in place of the committed one. */
    Proposal onDeliver(SimNode node, Proposal committed) {
        return committed;
    }

    /** What a write to the journal is for. */
    enum WriteKind {
        APPEND,
        TRUNCATE,
        INSTALL,
        PROMISE,
        ENTER_EPOCH
    }
}
