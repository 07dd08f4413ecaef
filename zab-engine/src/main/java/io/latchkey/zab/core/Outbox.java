package io.latchkey.zab.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Effects asked for by steps since the last drain, and messages that must wait for the disk.
 *
 * <p>A message given to {@link #sendAfter} leaves only when {@link #onDurable} says that its ticket, and so every
 * earlier write, is on disk. No driver can break that rule, because no driver sees the message before.
 *
 * <p>Acks and commits are cumulative, so of several that would leave together only the last does.
 */
public final class Outbox {
    private record Gated(long ticket, int to, Message message) {}

    private static final int NONE = -1;

    private final int self;
    private final ArrayList<@Nullable Effect> outputs = new ArrayList<>();
    private final ArrayDeque<Gated> gated = new ArrayDeque<>(); // by rising ticket
    private final ArrayDeque<Message> loopback = new ArrayDeque<>(); // gated messages to oneself, now due
    private final int[] commitAt = new int[Member.ID_MAX + 1]; // for each server, where in outputs its commit stands
    private int drained; // of outputs
    private long lastTicket;
    private long durableTicket;

    Outbox(int self) {
        this.self = self;
        Arrays.fill(commitAt, NONE);
    }

    /** Hands everything over, in the order in which the steps asked for it, and forgets it. */
    public void drainTo(Effects effects) {
        drainTo(effects, committed -> true);
    }

    /**
     * As the other one, but ends before a delivery that is not wanted now. The next call goes on with it; until one has
     * come to the end, there must be no step.
     */
    public void drainTo(Effects effects, Predicate<Proposal> wanted) {
        if (outputs.isEmpty()) {
            return;
        }
        for (; drained < outputs.size(); drained++) {
            Effect output = outputs.get(drained);
            if (output instanceof Effect.Deliver d && !wanted.test(d.committed())) {
                return;
            }
            if (output != null) {
                output.performOn(effects);
            }
        }
        outputs.clear();
        drained = 0;
        Arrays.fill(commitAt, NONE);
    }

    public boolean isEmpty() {
        return outputs.isEmpty();
    }

    void send(int to, Message message) {
        if (to == self) {
            loopback.add(message);
        } else {
            outputs.add(new Effect.Send(to, message));
        }
    }

    /** Sends a commit in place of one that has not left yet: it says all that the other did, and must not precede
     * the proposals that it names. */
    void sendCommit(int to, Message.Commit commit) {
        if (commitAt[to] != NONE) {
            outputs.set(commitAt[to], null);
        }
        commitAt[to] = outputs.size();
        send(to, commit);
    }

    @Nullable
    Message pollLoopback() {
        return loopback.poll();
    }

    void sendAfter(long ticket, int to, Message message) {
        Invariants.that(ticket <= lastTicket, "a deferred message waits for a requested write");
        if (ticket <= durableTicket) {
            send(to, message);
            return;
        }
        Gated newest = gated.peekLast();
        Invariants.that(newest == null || newest.ticket <= ticket, "deferred messages are sent in ticket order");
        gated.add(new Gated(ticket, to, message));
    }

    /** Whether all that was to be written is on disk. */
    boolean isDurable() {
        return durableTicket == lastTicket;
    }

    long append(Proposal proposal) {
        outputs.add(new Effect.Append(++lastTicket, proposal));
        return lastTicket;
    }

    long truncate(long keepTo) {
        outputs.add(new Effect.Truncate(++lastTicket, keepTo));
        return lastTicket;
    }

    long install(long zxid, SnapshotHandle image) {
        outputs.add(new Effect.Install(++lastTicket, zxid, image));
        return lastTicket;
    }

    long storeEpochs(long acceptedEpoch, long currentEpoch, long disk) {
        outputs.add(new Effect.StoreEpochs(++lastTicket, acceptedEpoch, currentEpoch, disk));
        return lastTicket;
    }

    void deliver(Proposal committed) {
        outputs.add(new Effect.Deliver(committed));
    }

    void restore(long zxid, SnapshotHandle image) {
        outputs.add(new Effect.Restore(zxid, image));
    }

    void sendSnapshot(int to, long bond) {
        outputs.add(new Effect.SendSnapshot(to, bond));
    }

    void reconfigured(QuorumConfig config) {
        outputs.add(new Effect.Reconfigured(config));
    }

    void confirmed(long round) {
        outputs.add(new Effect.Confirmed(round));
    }

    void roleChanged(Role role, Phase phase, long epoch, int leader) {
        outputs.add(new Effect.RoleChanged(role, phase, epoch, leader));
    }

    /** Every write up to {@code ticket} is on disk: sends the messages that have waited for it. */
    void onDurable(long ticket) {
        Invariants.that(
                ticket > durableTicket && ticket <= lastTicket, "writes become durable in ticket order, each once");
        durableTicket = ticket;
        while (!gated.isEmpty() && gated.element().ticket <= ticket) {
            Gated due = gated.remove();
            Gated next = gated.peek();
            if (next == null || next.ticket > ticket || !includes(next, due)) {
                send(due.to, due.message);
            }
        }
    }

    /** Whether {@code later} makes {@code earlier} unnecessary: both are acks, and of the same bond. */
    private static boolean includes(Gated later, Gated earlier) {
        return later.to == earlier.to
                && later.message instanceof Message.Ack a
                && earlier.message instanceof Message.Ack b
                && a.bond() == b.bond();
    }

    /** A role has ended: drops its messages that wait for the disk, since they are no longer true. */
    void dropGated() {
        gated.clear();
        loopback.clear();
    }

    /** What the next drain will do. */
    List<Effect> pending() {
        List<Effect> pending = new ArrayList<>();
        for (Effect output : outputs.subList(drained, outputs.size())) {
            if (output != null) {
                pending.add(output);
            }
        }
        return pending;
    }

    /** One effect as data, so that it can be recorded, printed and compared. */
    sealed interface Effect {
        void performOn(Effects effects);

        record Send(int to, Message message) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.send(to, message);
            }
        }

        record Append(long ticket, Proposal proposal) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.append(ticket, proposal);
            }
        }

        record Truncate(long ticket, long keepTo) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.truncate(ticket, keepTo);
            }
        }

        record Install(long ticket, long zxid, SnapshotHandle image) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.install(ticket, zxid, image);
            }
        }

        record StoreEpochs(long ticket, long acceptedEpoch, long currentEpoch, long disk) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.storeEpochs(ticket, acceptedEpoch, currentEpoch, disk);
            }
        }

        record Deliver(Proposal committed) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.deliver(committed);
            }
        }

        record Restore(long zxid, SnapshotHandle image) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.restore(zxid, image);
            }
        }

        record SendSnapshot(int to, long bond) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.sendSnapshot(to, bond);
            }
        }

        record Reconfigured(QuorumConfig config) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.reconfigured(config);
            }
        }

        record Confirmed(long round) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.confirmed(round);
            }
        }

        record RoleChanged(Role role, Phase phase, long epoch, int leader) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.roleChanged(role, phase, epoch, leader);
            }
        }
    }

    /**
     * What the core asks its driver to do. Called only from {@code Outbox.drainTo}, on the caller's thread, never
     * inside a step, in the order in which the steps asked.
     *
     * <p>A ticket numbers a durable write, from 1, rising by one. The driver makes the writes durable in ticket order
     * and says so with {@code Zab.onDurable(ticket)}, which covers every smaller ticket.
     */
    public interface Effects {
        void send(int to, Message message);

        void append(long ticket, Proposal proposal);

        void truncate(long ticket, long keepTo);

        /** Make {@code image} the durable history up to {@code zxid}; everything the journal held before is void. */
        void install(long ticket, long zxid, SnapshotHandle image);

        /** @param disk the label that this server's disk has from now on */
        void storeEpochs(long ticket, long acceptedEpoch, long currentEpoch, long disk);

        /** {@code committed} is committed: apply it. */
        void deliver(Proposal committed);

        /** The committed state is now {@code image}, at {@code zxid}: forget the tree and take this one. */
        void restore(long zxid, SnapshotHandle image);

        /** Send the tree as it is now, that is with exactly the delivered proposals, to {@code to} as a Snap. */
        void sendSnapshot(int to, long bond);

        /** The latest configuration in this server's history, committed or not, is now this one. */
        void reconfigured(QuorumConfig config);

        /** A quorum has said, after {@code Zab.confirm} returned this round, that this server still leads it. */
        void confirmed(long round);

        void roleChanged(Role role, Phase phase, long epoch, int leader);
    }
}
