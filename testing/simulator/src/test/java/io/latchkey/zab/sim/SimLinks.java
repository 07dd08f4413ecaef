package io.latchkey.zab.sim;

import io.latchkey.zab.core.Message;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The links of one node to the others, and what it sends on them. */
final class SimLinks {
    private static final long NO_LINK = -1;

    private final Simulation sim;
    private final SimNode node;
    private final long[] links; // by peer index, as the engine knows them

    /** @param nodes how many there are, members or not */
    SimLinks(Simulation sim, SimNode node, int nodes) {
        this.sim = sim;
        this.node = node;
        links = new long[nodes];
    }

    void clear() {
        Arrays.fill(links, NO_LINK);
    }

    void up(int peer, long link) {
        links[peer] = link;
    }

    /** False if there is another link to the peer by now. */
    boolean down(int peer, long link) {
        boolean present = links[peer] == link;
        if (present) {
            links[peer] = NO_LINK;
        }
        return present;
    }

    /** Sends a message of the core. */
    void send(int to, Message message) {
        Message m = sim.mistake().onSend(node, to, message);
        if (m == null) {
            return;
        }
        sim.checkers().onSend(node, to, m);
        SimNode peer = sim.node(to);
        int from = node.id();
        long epoch = sim.coverage().epochOf(from, to, m, node.zab());
        if (sim.versions().areMixed()) {
            Supplier<Message> carried = sim.versions().carry(node, peer, m);
            sim.network()
                    .send(
                            node.index(),
                            peer.index(),
                            links[peer.index()],
                            () -> peer.receive(from, epoch, carried.get()));
        } else {
            sim.network().send(node.index(), peer.index(), links[peer.index()], () -> peer.receive(from, epoch, m));
        }
    }

    /** Sends something that is not the core's business to another server, in order with what is. */
    void tell(int to, Consumer<SimNode> what) {
        SimNode peer = sim.node(to);
        sim.network().send(node.index(), peer.index(), links[peer.index()], () -> peer.step(() -> what.accept(peer)));
    }
}
