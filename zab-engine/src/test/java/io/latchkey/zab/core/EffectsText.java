package io.latchkey.zab.core;

import java.util.ArrayList;
import java.util.List;

/** Records a server's effects in transcript syntax, one per line. */
final class EffectsText implements Effects {
    private final List<String> lines = new ArrayList<>();
    private long lastTicket;

    /** The lines since the last call. */
    List<String> take() {
        List<String> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }

    /** Adds a line that is not an effect. */
    void note(String line) {
        lines.add(line);
    }

    /** Returns the ticket of the last requested write. */
    long lastTicket() {
        return lastTicket;
    }

    private void write(long ticket, String description) {
        Invariants.that(ticket == lastTicket + 1, "tickets increase by one");
        lastTicket = ticket;
        lines.add("write " + ticket + ": " + description);
    }

    @Override
    public void send(int to, Message message) {
        lines.add("to " + to + ": " + MessageText.of(message));
    }

    @Override
    public void append(long ticket, Proposal proposal) {
        write(ticket, "append " + Zxid.toString(proposal.zxid()) + ConfigText.of(proposal.config()));
    }

    @Override
    public void truncate(long ticket, long keepTo) {
        write(ticket, "truncate to " + Zxid.toString(keepTo));
    }

    @Override
    public void install(long ticket, long zxid, SnapshotHandle image) {
        write(ticket, "install snapshot " + Zxid.toString(zxid));
    }

    @Override
    public void storeEpochs(long ticket, long acceptedEpoch, long currentEpoch, long disk) {
        write(
                ticket,
                "epochs accepted " + acceptedEpoch + " current " + currentEpoch + (disk == 0 ? "" : " disk " + disk));
    }

    @Override
    public void deliver(Proposal committed) {
        lines.add("deliver " + Zxid.toString(committed.zxid()));
    }

    @Override
    public void restore(long zxid, SnapshotHandle image) {
        lines.add("restore " + Zxid.toString(zxid));
    }

    @Override
    public void sendSnapshot(int to, long followerSession) {
        lines.add("to " + to + ": snapshot bond " + followerSession);
    }

    @Override
    public void reconfigured(QuorumConfig config) {
        lines.add("configuration" + ConfigText.of(config));
    }

    @Override
    public void leaderRejected(int leader, long zxid) {
        lines.add("reject leader " + leader + " without " + Zxid.toString(zxid));
    }

    @Override
    public void confirmed(long round) {
        lines.add("confirmed " + round);
    }

    @Override
    public void roleChanged(Role role, Phase phase, long epoch, int leader) {
        lines.add("now " + role + " " + phase + " epoch " + epoch + " leader " + leader);
    }
}
