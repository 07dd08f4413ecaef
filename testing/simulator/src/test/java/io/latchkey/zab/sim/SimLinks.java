package io.latchkey.zab.sim;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.TurnBudget;
import io.latchkey.zab.runtime.peers.LinkReader;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.runtime.peers.PeerFrames;
import io.latchkey.zab.runtime.peers.PeerLinks;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Connects a server's production {@link PeerLinks} to the simulated network. Every message travels as real frames,
 * except snapshots, whose transfer needs threads and files.
 */
final class SimLinks implements PeerTransport, LinkReader.Handler {
    private final Simulation sim;
    private final SimNode node;
    private final SimEngine engine;
    private final PeerLinks links;
    private final TurnBudget budget = new TurnBudget();
    private final ArrayDeque<byte[]> received = new ArrayDeque<>();
    private Coverage.Sender sender = Coverage.Sender.UNKNOWN; // Of the frame that is being read.

    SimLinks(Simulation sim, SimNode node, SimEngine engine, EngineConfig config, Zab zab, Inbox inbox) {
        this.sim = sim;
        this.node = node;
        this.engine = engine;
        links = PeerFrames.linksWithoutSnapshots(config, zab, inbox, this, this);
    }

    PeerLinks peerLinks() {
        return links;
    }

    void up(SimNode peer, long link) {
        links.onLinkUp(peer.id(), link);
    }

    /** Returns false if the link has already been replaced. */
    boolean down(SimNode peer, long link) {
        boolean current = links.linkNumber(peer.id()) == link;
        if (current) {
            links.onLinkDown(peer.id());
        }
        return current;
    }

    /** Queues a message of the core until the next flush. */
    void send(int to, Message message) {
        Message m = sim.mutation().onSend(node, to, message);
        if (m == null) {
            return;
        }
        sim.checkers().onSend(node, to, m);
        sim.versions().onSend(node, sim.node(to), m);
        sim.coverage().onSend(node.id(), to, m);
        if (m instanceof Message.Snap) {
            links.onTick(); // Makes the flush include the commits that were held back.
            links.flush();
            transmit(to, links.linkNumber(to), peer -> peer.onMessage(node.id(), m));
        } else {
            links.send(to, m);
        }
    }

    private void transmit(int to, long link, Consumer<SimLinks> arrival) {
        SimNode peer = sim.node(to);
        Coverage.Sender self = sim.coverage().sender(node.zab());
        sim.network()
                .send(
                        node.index(),
                        peer.index(),
                        link,
                        () -> peer.step(() -> {
                            SimLinks receiver = peer.engine().links();
                            peer.engine().onPeerFrame();
                            receiver.sender = self;
                            arrival.accept(receiver);
                        }));
    }

    private void read(int from, byte[] frame) {
        received.add(sim.versions().received(node, frame));
        links.read(from, received, budget);
        received.clear();
    }

    // The transport.

    @Override
    public void send(int peer, long link, List<byte[]> frames) {
        for (byte[] frame : frames) {
            byte[] sent = sim.versions().sent(node, sim.node(peer), frame);
            transmit(peer, link, receiver -> receiver.read(node.id(), sent));
        }
    }

    @Override
    public void reset(int peer, long link) {
        sim.network().reset(node.index(), sim.node(peer).index());
    }

    @Override
    public void start(Listener listener) {
        throw new UnsupportedOperationException("the simulated network reports links to the node");
    }

    @Override
    public void peersChanged(Map<Integer, String> addressById) {
        // The simulated network connects all servers, whether or not they are members.
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException("simulated links close only with a crash");
    }

    // Decoded frames.

    @Override
    public void onMessage(int from, Message message) {
        node.receive(from, sim.coverage().epochOf(from, node.id(), message, sender), message);
    }

    @Override
    public void onForwarded(int from, PeerFrame.Forwarded forwarded) {
        engine.replica().onForwarded(from, forwarded, budget);
    }

    @Override
    public void onSyncRequest(int from, PeerFrame.SyncRequest request) {
        engine.replica().onSyncRequest(from, request);
    }

    @Override
    public void onSyncResponse(PeerFrame.SyncResponse response) {
        engine.replica().onSyncResponse(response);
    }

    @Override
    public void onTouched(int from, long[] sessionIds) {
        engine.onTouched(sessionIds);
    }

    @Override
    public void onIdle(int from, boolean idle) {
        sim.rareStates().sawIf(idle, RareState.FOLLOWER_IDLE);
        links.setIdle(from, idle);
    }

    @Override
    public void onSnapshot(int from, Message.Snap snap) {
        throw new UnsupportedOperationException("simulated snapshots do not travel as frames");
    }

    @Override
    public void onFetchProposalsRequest(int from, PeerFrame.FetchProposalsRequest request) {
        throw new UnsupportedOperationException("SimRepair does not use the links");
    }
}
