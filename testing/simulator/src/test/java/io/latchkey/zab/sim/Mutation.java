package io.latchkey.zab.sim;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.storage.JournalBytes;
import org.jspecify.annotations.Nullable;

/** A planted bug between the core and its environment. This base class changes nothing. */
class Mutation {
    static final Mutation NONE = new Mutation();

    /** Intercepts an outgoing message. Returns null to drop it. */
    @Nullable
    Message onSend(SimNode node, int to, Message m) {
        return m;
    }

    /** Intercepts an incoming message. Returns null to drop it. */
    @Nullable
    Message onReceive(SimNode node, int from, Message m) {
        return m;
    }

    /** Called after the core has processed the message. */
    void afterReceive(SimNode node, int from, Message m) {}

    /** Returns whether this write is reported as durable immediately, before it is. */
    boolean claimsDurable(SimNode node, WriteKind kind) {
        return false;
    }

    /** Returns whether this write reaches the journal at all. */
    boolean writes(SimNode node, WriteKind kind) {
        return true;
    }

    /** Returns whether this write overtakes all pending writes. */
    boolean overtakes(SimNode node, WriteKind kind) {
        return false;
    }

    /** Returns the state that the server recovers from its disk. */
    DurableState onRecover(SimNode node, DurableState disk) {
        return disk;
    }

    /** Returns whether a server continues after a failed fsync. */
    boolean survivesFailedSync() {
        return false;
    }

    /** Returns whether two proposals that are delivered together are swapped. */
    boolean swapsDeliveries(SimNode node) {
        return false;
    }

    /** Returns the zxid with which a snapshot taken at {@code zxid} is labeled. */
    long labelsSnapshot(SimNode node, long zxid) {
        return zxid;
    }

    /** Called when a node's role or phase has changed. */
    void onRoleChanged(SimNode node) {}

    /** Returns whether recovery treats a corrupt record as the journal's torn tail. */
    boolean treatsCorruptionAsTorn() {
        return false;
    }

    /** Returns whether a server applies a proposal as soon as it is in its log. */
    boolean appliesUncommitted(SimNode node) {
        return false;
    }

    /** Returns whether a server uses its own newest protocol version with every peer. */
    boolean alwaysUsesNewestVersion() {
        return false;
    }

    /** Returns the bug to plant in the journal's byte-level behavior. */
    JournalBytes.PlantedBug journalMistake() {
        return JournalBytes.PlantedBug.NONE;
    }

    /** Returns whether recovery treats a torn record as intact. */
    boolean ignoresChecksums() {
        return false;
    }

    /** Returns the transaction that the server applies in place of the committed one. */
    Proposal onDeliver(SimNode node, Proposal committed) {
        return committed;
    }

    /** The purpose of a journal write. */
    enum WriteKind {
        APPEND,
        TRUNCATE,
        INSTALL,
        PROMISE,
        ENTER_EPOCH
    }
}
