package io.latchkey.zab.runtime.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.dispatch.TurnInput;
import io.latchkey.zab.runtime.snapshots.RateLimit;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SnapshotSenderTest {
    private static final int PEER = 2;
    private static final long LINK = 7;

    /** Records the types of the sent frames, in order. */
    private static final class RecordingTransport implements PeerTransport {
        private final List<Integer> kinds = new ArrayList<>();
        private int resets;

        @Override
        public void start(Listener listener) {}

        @Override
        public void peersChanged(Map<Integer, String> addressById) {}

        @Override
        public synchronized void send(int peer, long link, List<byte[]> frames) {
            assertThat(peer).isEqualTo(PEER);
            assertThat(link).isEqualTo(LINK);
            frames.forEach(frame -> kinds.add((int) frame[1]));
            notifyAll();
        }

        synchronized void await(int count) throws InterruptedException {
            while (kinds.size() < count) {
                wait(30_000);
            }
        }

        synchronized List<Integer> kinds() {
            return List.copyOf(kinds);
        }

        @Override
        public synchronized void reset(int peer, long link) {
            resets++;
        }

        synchronized int resets() {
            return resets;
        }

        @Override
        public void close() {}
    }

    private final RecordingTransport sent = new RecordingTransport();
    private final Inbox inbox = new Inbox(1, 1 << 20, sent);
    private final SnapshotSender sender = sender(List.of());

    private SnapshotSender sender(List<Proposal> tail) {
        return new SnapshotSender(
                sent,
                inbox,
                PEER,
                LINK,
                new SnapshotOffer(5, 10 + tail.size(), tree(), tail),
                new RateLimit(1L << 40, () -> 0));
    }

    /** Returns a tree of slightly more than 10 chunks of incompressible data. */
    private static DataTree tree() {
        Preparer preparer = new Preparer(List.of());
        DataTree tree = DataTree.empty();
        Random random = new Random(1);
        for (int i = 1; i <= 10; i++) {
            byte[] data = new byte[SnapshotOffer.CHUNK_BYTES];
            random.nextBytes(data);
            Request create = new Request.Create("/n" + i, data, Acl.OPEN, CreateMode.PERSISTENT);
            tree = preparer.prepare(tree, i, 1, 0, 0, Submission.ofServer(create))
                    .applied()
                    .tree();
        }
        return tree;
    }

    private static void awaitSenderBlocked() {
        Waiting.until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("latchkey-snapshot-to-" + PEER)
                        && thread.getState() != Thread.State.WAITING));
    }

    @Test
    void chunks_in_flight_are_limited_by_the_peers_credit() throws InterruptedException {
        sender.start(0);
        sent.await(8);
        awaitSenderBlocked();
        assertThat(sent.kinds()).hasSize(8).containsOnly(PeerCodec.SNAPSHOT_CHUNK);
        sender.credit(1);
        sent.await(9);
        awaitSenderBlocked();
        assertThat(sent.kinds()).hasSize(9);
        inbox.onLinkUp(PEER, LINK);
        sender.credit(1_000);
        sent.await(11);
        awaitSenderBlocked();
        assertThat(sent.kinds()).hasSize(11).containsOnly(PeerCodec.SNAPSHOT_CHUNK);
        sender.onAcknowledged();
        sender.join();
        assertThat(sent.kinds()).hasSize(12).endsWith(PeerCodec.SNAPSHOT_END);
        TurnInput input = new TurnInput();
        inbox.take(input);
        assertThat(input.peerInputs.get(0).snapshotSent()).isTrue();
    }

    @Test
    void resumed_transfer_skips_received_chunks_and_sends_the_tail() {
        SnapshotSender resumed = sender(List.of(new Proposal(11, new byte[] {1}), new Proposal(12, new byte[] {2})));
        resumed.onAcknowledged();
        resumed.start(9);
        resumed.join();
        assertThat(sent.kinds())
                .containsExactly(
                        PeerCodec.SNAPSHOT_CHUNK,
                        PeerCodec.SNAPSHOT_CHUNK,
                        PeerCodec.SNAPSHOT_TAIL,
                        PeerCodec.SNAPSHOT_END);
    }

    @Test
    void resume_offset_beyond_the_snapshot_resets_the_link() {
        sender.start(1_000);
        sender.join();
        assertThat(sent.kinds()).isEmpty();
        assertThat(sent.resets()).isEqualTo(1);
    }

    @Test
    void cancel_stops_the_sender() throws InterruptedException {
        sender.start(0);
        sent.await(8);
        sender.cancel();
        sender.join();
        assertThat(sent.kinds()).hasSize(8);
    }
}
