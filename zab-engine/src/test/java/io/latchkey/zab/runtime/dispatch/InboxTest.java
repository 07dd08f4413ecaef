package io.latchkey.zab.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.TurnRunner;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class InboxTest {
    private static final long MIB = 1 << 20;
    private static final Submission SYNC = Submission.ofServer(new Request.Sync());
    private static final TurnRunner NO_RUNNER = new TurnRunner() {};

    /** Records the links that were reset. */
    private record Peers(List<String> resets) implements PeerTransport {
        @Override
        public void start(Listener listener) {}

        @Override
        public void peersChanged(Map<Integer, String> addressById) {}

        @Override
        public void send(int peer, long link, List<byte[]> frames) {}

        @Override
        public void reset(int peer, long link) {
            resets.add(peer + "/" + link);
        }

        @Override
        public void close() {}
    }

    private final List<String> resets = new ArrayList<>();
    private final Inbox inbox = new Inbox(3, MIB, new Peers(resets));
    private final TurnInput input = new TurnInput();
    private final ReplyTo replyTo = new ReplyTo(batch -> {}, "handle");

    private TurnInput take() {
        inbox.tick(NO_RUNNER); // so that take() never blocks
        inbox.take(input);
        return input;
    }

    @Test
    void submissions_are_rejected_unless_the_server_is_serving() {
        assertThat(inbox.offer(SYNC, replyTo, 1)).isFalse();
        inbox.acceptSubmissions();
        assertThat(inbox.offer(SYNC, replyTo, 1)).isTrue();
        inbox.rejectSubmissions();
        assertThat(inbox.offer(SYNC, replyTo, 1)).isFalse();
        assertThat(take().submissions).isEmpty();
        assertThat(inbox.pending()).isZero();
    }

    @Test
    void submissions_beyond_the_count_limit_are_rejected_until_some_complete() {
        inbox.acceptSubmissions();
        for (int i = 0; i < 3; i++) {
            assertThat(inbox.offer(SYNC, replyTo, 1)).isTrue();
        }
        assertThat(inbox.offer(SYNC, replyTo, 1)).isFalse();
        assertThat(take().submissions).hasSize(3);
        assertThat(inbox.offer(SYNC, replyTo, 1)).isFalse();
        inbox.release(1, 1);
        assertThat(inbox.offer(SYNC, replyTo, 1)).isTrue();
    }

    @Test
    void submissions_beyond_the_byte_limit_are_rejected() {
        inbox.acceptSubmissions();
        assertThat(inbox.offer(SYNC, replyTo, (int) MIB)).isTrue();
        assertThat(inbox.offer(SYNC, replyTo, 1)).isFalse();
        inbox.release(1, MIB);
        assertThat(inbox.offer(SYNC, replyTo, 1)).isTrue();
    }

    @Test
    void renewal_is_delivered_with_its_session_without_waiting_for_a_tick() {
        inbox.acceptSubmissions();
        inbox.offerRenewal(5, replyTo);
        inbox.offerSync(replyTo);
        inbox.take(input);
        assertThat(input.syncs).extracting(TurnInput.QueuedSync::sessionId).containsExactly(5L, 0L);
    }

    @Test
    void disk_backpressure_holds_back_submissions_and_peer_input() {
        inbox.acceptSubmissions();
        inbox.offer(SYNC, replyTo, 1);
        inbox.onLinkUp(2, 1);
        AtomicBoolean lags = new AtomicBoolean(true);
        inbox.init(() -> {}, lags::get);
        inbox.durable(7, NO_RUNNER);
        inbox.take(input);
        assertThat(input.durableTicket).isEqualTo(7);
        assertThat(input.submissions).isEmpty();
        assertThat(input.peerInputs).isEmpty();
        lags.set(false);
        assertThat(take().submissions).hasSize(1);
        assertThat(input.peerInputs).hasSize(1);
    }

    @Test
    void pending_ticks_are_coalesced_and_touches_are_deduplicated() {
        inbox.touch(new long[] {5, 6});
        inbox.touch(new long[] {6});
        inbox.durable(1, NO_RUNNER);
        inbox.take(input);
        assertThat(input.touches).isEmpty();
        inbox.tick(NO_RUNNER);
        inbox.tick(NO_RUNNER);
        inbox.take(input);
        assertThat(input.tick).isTrue();
        assertThat(input.touches).containsExactlyInAnyOrder(5, 6);
        inbox.durable(2, NO_RUNNER);
        inbox.take(input);
        assertThat(input.tick).isFalse();
        assertThat(input.touches).isEmpty();
    }

    @Test
    void frames_of_a_closed_link_are_discarded() {
        inbox.onLinkUp(2, 1);
        inbox.onFrame(2, 1, new byte[] {1});
        inbox.onLinkDown(2, 1);
        inbox.onFrame(2, 1, new byte[] {2});
        inbox.onLinkUp(2, 5);
        inbox.onFrame(2, 1, new byte[] {3});
        inbox.onFrame(2, 5, new byte[] {4});
        inbox.onLinkDown(2, 1);
        TurnInput.PeerInput peerInput = take().peerInputs.get(0);
        assertThat(peerInput.link()).isEqualTo(5);
        assertThat(peerInput.up()).isTrue();
        assertThat(peerInput.frames()).containsExactly(new byte[] {4});
    }

    @Test
    void flooding_peer_has_its_link_reset_without_affecting_others() {
        inbox.onLinkUp(2, 1);
        inbox.onLinkUp(3, 2);
        byte[] large = new byte[PeerTransport.FRAME_BYTES_MAX];
        for (int i = 0; i < 20; i++) {
            inbox.onFrame(2, 1, large);
        }
        inbox.onFrame(3, 2, new byte[] {1});
        assertThat(resets).containsExactly("2/1");
        List<TurnInput.PeerInput> peerInputs = take().peerInputs;
        long bytes = peerInputs.get(0).frames().stream()
                .mapToLong(frame -> frame.length)
                .sum();
        assertThat(bytes).isPositive().isLessThanOrEqualTo(MIB + 2L * PeerTransport.FRAME_BYTES_MAX);
        assertThat(peerInputs.get(1).frames()).hasSize(1);
        inbox.onFrame(2, 1, new byte[] {1});
        assertThat(take().peerInputs).as("frames after the gap").isEmpty();
        inbox.onLinkDown(2, 1);
        inbox.onLinkUp(2, 3);
        inbox.onFrame(2, 3, new byte[] {1});
        assertThat(take().peerInputs.get(0).frames()).hasSize(1);
    }

    @Test
    void first_failure_is_kept() {
        IllegalStateException first = new IllegalStateException("first");
        inbox.fail(first);
        inbox.fail(new IllegalStateException("second"));
        assertThat(take().failure).isSameAs(first);
    }

    @Test
    void closed_inbox_rejects_input_and_wakes_the_engine() {
        inbox.acceptSubmissions();
        inbox.close();
        inbox.acceptSubmissions();
        assertThat(inbox.offer(SYNC, replyTo, 1)).isFalse();
        assertThat(inbox.subscribe(batch -> {})).isFalse();
        inbox.take(input);
        assertThat(input.closed).isTrue();
    }
}
