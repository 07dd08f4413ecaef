package io.latchkey.zab.sim;

import io.latchkey.zab.core.Message;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Commits wait for company on their way to followers, as they do where nobody waits for them: until something else is
 * said, or the next tick. Proposals go before them. In some runs; the engine has this from its {@code LinkWriter}.
 */
final class SimIdleReport {
    private final boolean waits;
    private final BiConsumer<Integer, Message> out;
    private final Map<Integer, Message.Commit> commits = new TreeMap<>();
    private final Map<Integer, Message.CommitIfDurable> ifDurable = new TreeMap<>();

    /** @param out sends to a server */
    SimIdleReport(SimRandom dice, BiConsumer<Integer, Message> out) {
        waits = dice.oneIn(3);
        this.out = out;
    }

    void send(int to, Message message) {
        if (waits && message instanceof Message.Commit commit) {
            commits.put(to, commit);
            return;
        }
        if (waits && message instanceof Message.CommitIfDurable commit) {
            ifDurable.put(to, commit);
            return;
        }
        boolean overtakes = message instanceof Message.Propose p && p.proposal().config() == null;
        if (!overtakes) {
            release(to);
        }
        out.accept(to, message);
        release(to);
    }

    private void release(int to) {
        Message.Commit commit = commits.remove(to);
        if (commit != null) {
            out.accept(to, commit);
        }
        Message.CommitIfDurable more = ifDurable.remove(to);
        if (more != null && (commit == null || commit.zxid() < more.zxid())) {
            out.accept(to, more);
        }
    }

    void onTick() {
        Set<Integer> all = new TreeSet<>(commits.keySet());
        all.addAll(ifDurable.keySet());
        all.forEach(this::release);
    }

    /** What was to go by a link goes with it. */
    void onLinkChanged(int to) {
        commits.remove(to);
        ifDurable.remove(to);
    }

    void onCrash() {
        commits.clear();
        ifDurable.clear();
    }
}
