package io.latchkey.zab.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.History.PackedProposals;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PackedProposalsTest {
    private static final QuorumConfig CONFIG = QuorumConfig.majorityOf(3);
    private final PackedProposals packed = new PackedProposals();
    private final List<Proposal> plain = new ArrayList<>();

    @Test
    void proposals_of_any_size_round_trip() {
        Random random = new Random(7);
        for (long zxid = 1; zxid <= 20_000; zxid++) {
            byte[] txn = new byte[random.nextInt(500) == 0 ? random.nextInt(3 << 20) : random.nextInt(300)];
            random.nextBytes(txn);
            QuorumConfig config = random.nextInt(1_000) == 0 ? CONFIG : null;
            add(zxid % 1_000 < 300 ? new ExternalProposal(zxid, txn, config) : new Proposal(zxid, txn, config));
            if (random.nextInt(2_000) == 0) {
                compare(random);
                drop(random.nextInt(plain.size() + 1));
                compare(random);
            }
        }
        compare(random);
    }

    @Test
    void cleared_buffer_can_be_refilled() {
        add(new Proposal(1, new byte[10]));
        packed.clear();
        plain.clear();
        assertThat(packed.size()).isZero();
        assertThat(packed.countUpTo(5)).isZero();
        assertThat(packed.bytes(0, 0)).isZero();
        add(new Proposal(7, new byte[0]));
        add(new Proposal(9, new byte[20]));
        compare(new Random(1));
    }

    @Test
    void external_proposals_do_not_count_as_memory() {
        for (int zxid = 1; zxid <= 100; zxid++) {
            add(new ExternalProposal(zxid, new byte[1 << 20], null));
        }
        assertThat(packed.memoryBytes()).isZero();
        assertThat(packed.countToEvict(0)).isZero();
        for (int zxid = 101; zxid <= 110; zxid++) {
            add(new Proposal(zxid, new byte[1 << 20]));
        }
        assertThat(packed.memoryBytes()).isEqualTo(10 << 20);
        assertThat(packed.countToEvict(4 << 20))
                .as("proposals are evicted in order")
                .isEqualTo(106);
        drop(106);
        assertThat(packed.memoryBytes()).isEqualTo(4 << 20);
        compare(new Random(1));
    }

    @Test
    void returned_proposal_is_unaffected_by_buffer_reuse() {
        byte[] old = {7, 7, 7};
        byte[] fresh = new byte[3];
        int count = 1 << 20;
        for (int zxid = 1; zxid <= count; zxid++) {
            packed.add(new Proposal(zxid, old));
        }
        Proposal actual = packed.get(count - 1);
        packed.dropFirst(count);
        for (int zxid = 1; zxid <= count; zxid++) {
            packed.add(new Proposal(count + zxid, fresh));
        }
        assertThat(actual.txn()).isEqualTo(old);
        assertThat(packed.get(count - 1).txn()).isEqualTo(fresh);
    }

    /** A proposal whose bytes are stored outside the packed buffer. */
    private static final class ExternalProposal extends Proposal {
        ExternalProposal(long zxid, byte[] txn, @Nullable QuorumConfig config) {
            super(zxid, txn, config);
        }

        @Override
        public boolean isExternal() {
            return true;
        }
    }

    private void add(Proposal p) {
        packed.add(p);
        plain.add(p);
    }

    private void drop(int count) {
        packed.dropFirst(count);
        plain.subList(0, count).clear();
    }

    private void compare(Random random) {
        assertThat(packed.size()).isEqualTo(plain.size());
        for (int i = 0; i < plain.size(); i++) {
            Proposal expected = plain.get(i);
            Proposal actual = packed.get(i);
            assertThat(actual.zxid()).isEqualTo(packed.zxid(i)).isEqualTo(expected.zxid());
            assertThat(actual.txn()).isEqualTo(expected.txn());
            assertThat(actual.config()).isEqualTo(expected.config());
        }
        int end = random.nextInt(plain.size() + 1);
        int from = random.nextInt(end + 1);
        long bytes =
                plain.subList(from, end).stream().mapToLong(p -> p.txn().length).sum();
        assertThat(packed.bytes(from, end)).isEqualTo(bytes);
        int within = packed.firstWithin(bytes, end);
        assertThat(packed.bytes(within, end)).isLessThanOrEqualTo(bytes);
        assertThat(within == 0 || packed.bytes(within - 1, end) > bytes).isTrue();
        long zxid = random.nextInt(25_000);
        assertThat(packed.countUpTo(zxid))
                .isEqualTo((int) plain.stream().filter(p -> p.zxid() <= zxid).count());
    }
}
