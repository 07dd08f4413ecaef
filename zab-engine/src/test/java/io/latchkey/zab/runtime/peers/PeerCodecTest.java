package io.latchkey.zab.runtime.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.codec.BinaryWriter;
import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Vote;
import io.latchkey.zab.testing.NewSeeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PeerCodecTest {
    private static final byte[] TXN = {1, 2, 3, 4};

    private static final List<Message> MESSAGES = List.of(
            new Message.Notification(7, new Vote(3, 0x3_0000_0005L, 2), Role.LOOKING, 0, 3),
            new Message.Notification(Long.MAX_VALUE, new Vote(-1, -1, 254), Role.FOLLOWING, Long.MAX_VALUE, 7),
            new Message.Notification(0, new Vote(0, 0, -1), Role.LEADING, 77, 0),
            new Message.FollowerInfo(1, 2, 77),
            new Message.LeaderInfo(1, 3),
            new Message.AckEpoch(1, 2, List.of(0x2_0000_0007L, 0x1_0000_0001L), 0x1_0000_0000L, true),
            new Message.AckEpoch(Long.MAX_VALUE, 0, List.of(), 0, false),
            new Message.Trunc(1, 5),
            new Message.NewLeader(1, 4),
            new Message.UpToDate(1, 0x4_0000_0000L),
            new Message.Propose(1, new Proposal(0x4_0000_0001L, TXN)),
            new Message.Propose(1, new Proposal(0x4_0000_0002L, new byte[0])),
            new Message.Propose(2, new Proposal(0x4_0000_0003L, TXN)),
            new Message.Propose(2, new Proposal(0x4_0000_0004L, TXN, QuorumConfig.majorityOf(1, 2, 3))),
            new Message.Propose(
                    2,
                    new Proposal(
                            0x4_0000_0005L,
                            TXN,
                            QuorumConfig.majorityOf(1, 2)
                                    .jointWith(List.of(Member.voter(3, "h:1;2"), Member.observer(9, ""))))),
            new Message.Ack(1, -1),
            new Message.Commit(1, Long.MIN_VALUE),
            new Message.Abdicate(1),
            new Message.Abdicate(1, 254),
            new Message.Ping(Long.MAX_VALUE, 5));

    /** Records what a link delivers. Arrays are converted so that they can be compared. */
    private static final class RecordingHandler implements LinkReader.Handler, LinkReader.SnapshotHandler {
        final List<Object> all = new ArrayList<>();

        @Override
        public void onMessage(int from, Message message) {
            all.add(message instanceof Message.Propose p ? comparable(p) : message);
        }

        @Override
        public void onSnapshot(int from, Message.Snap snap) {
            throw new AssertionError("no frame was received");
        }

        @Override
        public void onStart(int peer, PeerFrame.SnapshotStart start) {
            all.add(start);
        }

        @Override
        public SnapshotDownload current() {
            throw new FormatException("there is none");
        }

        @Override
        public ReceivedSnapshot onEnd(long followerSession) {
            throw new FormatException("there is none");
        }

        @Override
        public void onResumeFrom(int peer, long followerSession, long chunks) {
            all.add("from " + followerSession + " " + chunks);
        }

        @Override
        public void onCredit(int peer, int count) {
            all.add("credit " + count);
        }

        @Override
        public void onAck(int peer, long followerSession) {
            all.add("taken " + followerSession);
        }

        @Override
        public void onSyncRequest(int from, PeerFrame.SyncRequest request) {
            all.add(request);
        }

        @Override
        public void onSyncResponse(PeerFrame.SyncResponse response) {
            all.add(response);
        }

        @Override
        public void onForwarded(int from, PeerFrame.Forwarded f) {
            all.add(List.of(f.epoch(), f.startId(), f.number(), Arrays.toString(submission(f))));
        }

        @Override
        public void onFetchProposalsRequest(int from, PeerFrame.FetchProposalsRequest request) {
            all.add(request);
        }

        @Override
        public void onIdle(int from, boolean idle) {
            all.add(idle);
        }

        @Override
        public void onTouched(int from, long[] sessionIds) {
            all.add(Arrays.toString(sessionIds));
        }
    }

    private static Object comparable(Message.Propose p) {
        return List.of(
                p.followerSession(),
                p.proposal().zxid(),
                Arrays.toString(p.proposal().txn()));
    }

    private static byte[] forwarded(long number, byte[] submission) {
        byte[] frame = new byte[PeerCodec.FORWARDED_HEADER_BYTES + submission.length];
        System.arraycopy(submission, 0, frame, PeerCodec.FORWARDED_HEADER_BYTES, submission.length);
        return PeerCodec.forwarded(new PeerFrame.Forwarded(3, 5, number, frame));
    }

    private static byte[] submission(PeerFrame.Forwarded f) {
        return Arrays.copyOfRange(f.frame(), PeerCodec.FORWARDED_HEADER_BYTES, f.frame().length);
    }

    private static LinkWriter writer() {
        return new LinkWriter(new LinkWriter.ProposalFrameCache());
    }

    static List<byte[]> allFrames() {
        LinkWriter writer = writer();
        MESSAGES.forEach(writer::write);
        List<byte[]> frames = new ArrayList<>(writer.drain());
        frames.add(forwarded(17, TXN));
        frames.add(PeerCodec.numbers(PeerCodec.TOUCHED, 1, -1, Long.MAX_VALUE));
        frames.add(PeerCodec.numbers(PeerCodec.TOUCHED));
        frames.add(PeerCodec.numbers(PeerCodec.IDLE, 1));
        frames.add(PeerCodec.numbers(PeerCodec.SNAPSHOT_CREDIT, 2));
        frames.add(PeerCodec.numbers(PeerCodec.SNAPSHOT_START, 5, 7, 6, 4711, 1));
        frames.add(PeerCodec.numbers(PeerCodec.SNAPSHOT_RESUME, 5, 3));
        frames.add(PeerCodec.chunk(TXN));
        frames.add(PeerCodec.snapshotTail(List.of(new Proposal(7, TXN))));
        frames.add(PeerCodec.numbers(PeerCodec.SNAPSHOT_ACK, 5));
        frames.add(PeerCodec.numbers(PeerCodec.FETCH_PROPOSALS_REQUEST, 5, 7));
        frames.add(PeerCodec.fetchProposalsResponse(
                new PeerFrame.FetchProposalsResponse(7, true, List.of(new Proposal(7, TXN)))));
        frames.add(PeerCodec.numbers(PeerCodec.SNAPSHOT_END, 5));
        return frames;
    }

    private static RecordingHandler read(List<byte[]> frames) {
        RecordingHandler handler = new RecordingHandler();
        LinkReader reader = new LinkReader(2, handler, handler);
        frames.forEach(reader::read);
        return handler;
    }

    @Test
    void every_message_round_trips() {
        LinkWriter writer = writer();
        MESSAGES.forEach(writer::write);
        List<Object> expected = new ArrayList<>();
        for (Message m : MESSAGES) {
            expected.add(m instanceof Message.Propose p ? comparable(p) : m);
        }
        assertThat(read(writer.drain()).all).isEqualTo(expected);
        assertThat(writer.drain()).isEmpty();
    }

    @Test
    void only_proposals_overtake_a_pending_commit() {
        LinkWriter writer = writer();
        writer.write(new Message.Propose(1, new Proposal(5, TXN)));
        writer.write(new Message.Commit(1, 4));
        writer.write(new Message.Propose(1, new Proposal(6, TXN)));
        writer.write(new Message.Commit(1, 5));
        writer.write(new Message.Ping(1, 0));
        writer.write(new Message.Commit(1, 6));
        assertThat(read(writer.drain()).all)
                .containsExactly(
                        comparable(new Message.Propose(1, new Proposal(5, TXN))),
                        comparable(new Message.Propose(1, new Proposal(6, TXN))),
                        new Message.Commit(1, 5),
                        new Message.Ping(1, 0),
                        new Message.Commit(1, 6));
        writer.write(new Message.Commit(1, 7));
        assertThat(writer.hasFrames()).isFalse();
        assertThat(writer.drain()).hasSize(1);
    }

    @Test
    void idle_frame_with_a_non_boolean_value_is_rejected() {
        assertThatThrownBy(() -> PeerCodec.decode(PeerCodec.numbers(PeerCodec.IDLE, 2)))
                .isInstanceOf(FormatException.class);
    }

    @Test
    void a_proposal_is_encoded_once_for_all_learners() {
        LinkWriter.ProposalFrameCache shared = new LinkWriter.ProposalFrameCache();
        LinkWriter one = new LinkWriter(shared);
        LinkWriter other = new LinkWriter(shared);
        Proposal proposal = new Proposal(5, TXN);
        one.write(new Message.Propose(1, proposal));
        other.write(new Message.Propose(9, proposal));
        assertThat(one.drain().get(1)).isSameAs(other.drain().get(1));
    }

    @Test
    void received_proposal_frame_is_reused_without_encoding() {
        byte[] frame = PeerCodec.proposed(new Proposal(5, TXN));
        byte[] sent = frame.clone();
        Proposal received = ((PeerFrame.Proposed) PeerCodec.decode(frame)).proposal();
        assertThat(received.txn()).isEqualTo(TXN);
        assertThat(PeerCodec.proposed(received)).isSameAs(frame).isEqualTo(sent);
    }

    @Test
    void proposal_with_header_space_is_framed_in_place() {
        byte[] bytes = new byte[PeerCodec.PROPOSED_HEADER_BYTES + TXN.length];
        System.arraycopy(TXN, 0, bytes, PeerCodec.PROPOSED_HEADER_BYTES, TXN.length);
        Proposal proposal = new Proposal(5, bytes, PeerCodec.PROPOSED_HEADER_BYTES, null);
        assertThat(PeerCodec.proposed(proposal)).isSameAs(bytes).isEqualTo(PeerCodec.proposed(new Proposal(5, TXN)));
        assertThat(proposal.txn()).isEqualTo(TXN);
    }

    @Test
    void frames_outside_the_core_protocol_reach_their_handlers() {
        RecordingHandler handler = read(List.of(
                forwarded(17, TXN),
                forwarded(18, new byte[0]),
                PeerCodec.numbers(PeerCodec.TOUCHED, 1, -1),
                PeerCodec.numbers(PeerCodec.IDLE, 1),
                PeerCodec.numbers(PeerCodec.IDLE, 0),
                PeerCodec.numbers(PeerCodec.SYNC_REQUEST, 3, 8),
                PeerCodec.numbers(PeerCodec.SYNC_RESPONSE, 8, 9),
                PeerCodec.numbers(PeerCodec.FETCH_PROPOSALS_REQUEST, 5, 6),
                PeerCodec.numbers(PeerCodec.SNAPSHOT_START, 5, 7, 6, 4711, 1),
                PeerCodec.numbers(PeerCodec.SNAPSHOT_RESUME, 5, 3),
                PeerCodec.numbers(PeerCodec.SNAPSHOT_CREDIT, 2),
                PeerCodec.numbers(PeerCodec.SNAPSHOT_ACK, 5)));
        assertThat(handler.all)
                .containsExactly(
                        List.of(3L, 5L, 17L, Arrays.toString(TXN)),
                        List.of(3L, 5L, 18L, "[]"),
                        "[1, -1]",
                        true,
                        false,
                        new PeerFrame.SyncRequest(3, 8),
                        new PeerFrame.SyncResponse(8, 9),
                        new PeerFrame.FetchProposalsRequest(5, 6),
                        new PeerFrame.SnapshotStart(5, 7, 6, 4711, 1),
                        "from 5 3",
                        "credit 2",
                        "taken 5");
    }

    @Test
    void snapshot_tail_round_trips() {
        byte[] frame = PeerCodec.snapshotTail(List.of(new Proposal(7, TXN), new Proposal(8, new byte[] {1})));
        PeerFrame.SnapshotTail tail = (PeerFrame.SnapshotTail) PeerCodec.decode(frame);
        assertThat(tail.proposals()).extracting(Proposal::zxid).containsExactly(7L, 8L);
        assertThat(tail.proposals().get(0).txn()).isEqualTo(TXN);
    }

    @Test
    void fetch_proposals_response_round_trips_with_configurations() {
        QuorumConfig config = QuorumConfig.majorityOf(1, 2, 3);
        byte[] frame = PeerCodec.fetchProposalsResponse(new PeerFrame.FetchProposalsResponse(
                9, true, List.of(new Proposal(7, TXN), new Proposal(8, new byte[0], config))));
        PeerFrame.FetchProposalsResponse response = (PeerFrame.FetchProposalsResponse) PeerCodec.decode(frame);
        assertThat(response.to()).isEqualTo(9);
        assertThat(response.serves()).isTrue();
        assertThat(response.proposals()).extracting(Proposal::zxid).containsExactly(7L, 8L);
        assertThat(response.proposals()).extracting(Proposal::config).containsExactly(null, config);
        assertThat(response.proposals().get(0).txn()).isEqualTo(TXN);
    }

    @Test
    void unexpected_frames_are_rejected() {
        assertThatThrownBy(() -> read(List.of(PeerCodec.proposed(new Proposal(1, TXN)))))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("follower session");
        byte[] response = PeerCodec.fetchProposalsResponse(new PeerFrame.FetchProposalsResponse(9, true, List.of()));
        assertThatThrownBy(() -> read(List.of(response))).hasMessageContaining("unsolicited");
        assertThatThrownBy(() -> read(List.of(PeerCodec.chunk(TXN))))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("without a snapshot");
    }

    @Test
    void frame_truncated_at_any_offset_is_rejected() {
        for (byte[] frame : allFrames()) {
            for (int length = 0; length < frame.length; length++) {
                byte[] truncated = Arrays.copyOf(frame, length);
                assertThatThrownBy(() -> PeerCodec.decode(truncated)).isInstanceOf(FormatException.class);
            }
        }
    }

    @Test
    void frame_with_a_corrupt_byte_is_rejected() {
        Random random = new Random(1);
        for (byte[] frame : allFrames()) {
            for (int round = 0; round < 200; round++) {
                byte[] corrupted = frame.clone();
                corrupted[random.nextInt(corrupted.length)] ^= (byte) (1 + random.nextInt(255));
                assertThatThrownBy(() -> PeerCodec.decode(corrupted)).isInstanceOf(FormatException.class);
            }
        }
    }

    /** The checksum is valid, so this simulates a faulty peer, not a faulty network. */
    @Test
    void random_frame_with_a_valid_checksum_does_not_crash_the_reader() {
        readRandomFrames(5_000, 2);
    }

    @NewSeeds(5)
    void random_frames_do_not_crash_the_reader_for_new_seeds(long seed) {
        readRandomFrames(50_000, seed);
    }

    private void readRandomFrames(int count, long seed) {
        Random random = new Random(seed);
        int rejected = 0;
        for (int round = 0; round < count; round++) {
            BinaryWriter body = new BinaryWriter();
            int length = random.nextInt(40);
            for (int i = 0; i < length; i++) {
                body.u8(random.nextInt(256));
            }
            byte[] frame = PeerCodec.frame(random.nextInt(50), body);
            try {
                read(List.of(frame));
            } catch (FormatException e) {
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }
}
