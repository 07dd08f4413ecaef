package io.latchkey.zab.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The effects produced since the last drain, and the messages that are waiting for the disk.
 *
 * <p>A message passed to {@link #sendAfter} is released only when {@link #onDurable} reports that its ticket, and thus
 * every earlier write, is durable. A driver cannot break this rule because it never sees the message earlier.
 *
 * <p>Acks and commits are cumulative, so those released together are coalesced into the last one.
 */
public final class Outbox {
    private record Gated(long ticket, int to, Message message) {}

    private static final int NONE = -1;

    private final int self;
    private final ArrayList<@Nullable Effect> outputs = new ArrayList<>();
    private final ArrayDeque<Gated> gated = new ArrayDeque<>(); // In ascending ticket order.
    private final ArrayDeque<Message> loopback = new ArrayDeque<>(); // Released messages addressed to this server.
    private final int[] commitAt =
            new int[Member.ID_MAX + 1]; // Per server, the index of its pending commit in outputs.
    private int drained; // Number of outputs already drained.
    private long lastTicket;
    private long durableTicket;

    Outbox(int self) {
        this.self = self;
        Arrays.fill(commitAt, NONE);
    }

    /** Passes all effects to the driver in the order they were produced, and clears them. */
    public void drainTo(Effects effects) {
        drainTo(effects, committed -> true);
    }

    /**
     * Drains effects, but stops before a delivery that {@code wanted} rejects. The next call resumes there. No step may
     * run until a call has drained everything.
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

    /**
     * Sends a commit, replacing any unsent one. The new commit subsumes the old one, and must not precede the proposals
     * it covers.
     */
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

    /** Returns whether all requested writes are durable. */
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

    void sendSnapshot(int to, long followerSession) {
        outputs.add(new Effect.SendSnapshot(to, followerSession));
    }

    void reconfigured(QuorumConfig config) {
        outputs.add(new Effect.Reconfigured(config));
    }

    void leaderRejected(int leader, long zxid) {
        outputs.add(new Effect.LeaderRejected(leader, zxid));
    }

    void confirmed(long round) {
        outputs.add(new Effect.Confirmed(round));
    }

    void roleChanged(Role role, Phase phase, long epoch, int leader) {
        outputs.add(new Effect.RoleChanged(role, phase, epoch, leader));
    }

    /** Releases the messages that were waiting for writes up to {@code ticket}. */
    void onDurable(long ticket) {
        Invariants.that(
                ticket > durableTicket && ticket <= lastTicket, "writes become durable in ticket order, each once");
        durableTicket = ticket;
        while (!gated.isEmpty() && gated.element().ticket <= ticket) {
            Gated due = gated.remove();
            Gated next = gated.peek();
            if (next == null || next.ticket > ticket || !subsumes(next, due)) {
                send(due.to, due.message);
            }
        }
    }

    /** Returns whether {@code later} subsumes {@code earlier}, which is the case for acks of the same session. */
    private static boolean subsumes(Gated later, Gated earlier) {
        return later.to == earlier.to
                && later.message instanceof Message.Ack a
                && earlier.message instanceof Message.Ack b
                && a.followerSession() == b.followerSession();
    }

    /** Discards the messages waiting for the disk, which are invalid once their role has ended. */
    void dropGated() {
        gated.clear();
        loopback.clear();
    }

    /** Returns the effects of the next drain. */
    List<Effect> pending() {
        List<Effect> pending = new ArrayList<>();
        for (Effect output : outputs.subList(drained, outputs.size())) {
            if (output != null) {
                pending.add(output);
            }
        }
        return pending;
    }

    /** An effect as data, so that it can be recorded, printed and compared. */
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

        record SendSnapshot(int to, long followerSession) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.sendSnapshot(to, followerSession);
            }
        }

        record Reconfigured(QuorumConfig config) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.reconfigured(config);
            }
        }

        record LeaderRejected(int leader, long zxid) implements Effect {
            @Override
            public void performOn(Effects e) {
                e.leaderRejected(leader, zxid);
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
}
