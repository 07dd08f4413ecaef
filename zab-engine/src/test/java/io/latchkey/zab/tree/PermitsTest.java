package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.testing.NewSeeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests acquiring semaphore permits in a single transaction. */
class PermitsTest {
    private static final String A = "_c_11111111-1111-1111-1111-111111111111-lock-";
    private static final String B = "_c_22222222-2222-2222-2222-222222222222-lock-";
    private static final String LEASES = "/locks/s/leases";

    private final Leader leader = new Leader();

    @BeforeEach
    void open() {
        leader.open(8).open(9);
    }

    private static Request.TakePermits take(String prefix, int count, int max, boolean onlyIfFree, boolean retried) {
        Request.NewEntry entry = new Request.NewEntry("/locks/s/locks", 2, prefix, Leader.bytes("me"));
        return new Request.TakePermits(entry, count, max, Acl.OPEN, onlyIfFree, retried);
    }

    private Result take(String prefix, int count, int max) {
        return leader.submit(take(prefix, count, max, false, false));
    }

    private int held() {
        return leader.tree().leaseCount(LEASES);
    }

    private int waiting() {
        return leader.tree().queue("/locks/s/locks").size();
    }

    @Test
    void free_permits_are_granted_in_one_transaction_and_others_are_queued() {
        long zxid = leader.tree().zxid();
        take(A, 2, 3);
        assertThat(leader.tree().zxid()).isEqualTo(zxid + 1);
        assertThat(leader.tree().node(LEASES).childNames())
                .containsExactlyInAnyOrder(
                        A.replace("lock-", "lease-0000000000"), A.replace("lock-", "lease-0000000001"));
        assertThat(leader.tree().node("/locks/s/locks")).isNull();
        take(B, 2, 3);
        assertThat(held()).isEqualTo(2);
        assertThat(waiting()).isEqualTo(1);
        take(A.replace('1', '3'), 1, 3);
        assertThat(waiting()).as("waiters are served in FIFO order").isEqualTo(2);
    }

    @Test
    @Tag("trap-34")
    void stored_maximum_takes_precedence_and_must_be_a_valid_integer() {
        take(A, 1, 5);
        leader.submit(new Request.Create("/locks/s/max", new byte[] {0, 0, 0, 1}, Acl.OPEN, CreateMode.PERSISTENT));
        assertThat(leader.submit(take(B, 1, 5, true, false))).isEqualTo(new Result.Failed(ErrorCode.NOT_EMPTY));
        leader.submit(new Request.SetData("/locks/s/max", new byte[] {0, 0, 0}, -1));
        assertThat(leader.submit(take(B, 1, 5, true, false))).isEqualTo(new Result.Failed(ErrorCode.NOT_EMPTY));
        leader.submit(new Request.SetData("/locks/s/max", new byte[] {0, 0, 1, 0}, -1));
        leader.submit(take(B, 128, 1, true, false));
        assertThat(held()).isEqualTo(129);
    }

    @Test
    @Tag("trap-07")
    void retried_request_is_idempotent_within_its_session() {
        leader.submit(take(A, 2, 2, false, true));
        assertThat(leader.submit(take(A, 2, 2, false, true))).isEqualTo(new Result.Done());
        assertThat(leader.submit(take(A, 2, 2, true, true))).isEqualTo(new Result.Done());
        leader.submit(take(B, 1, 2, false, true));
        assertThat(leader.submit(take(B, 1, 2, false, true))).isEqualTo(new Result.Done());
        assertThat(waiting()).isEqualTo(1);
        leader.in(8);
        leader.submit(take(A, 2, 2, false, true));
        assertThat(waiting()).isEqualTo(2);
        assertThat(held()).isEqualTo(2);
        assertThat(leader.in(77).submit(take(A, 1, 9, false, false)))
                .isEqualTo(new Result.Failed(ErrorCode.SESSION_EXPIRED));
    }

    @Test
    @Tag("trap-09")
    void foreign_znodes_are_not_counted_as_permits() {
        take(A, 1, 2);
        for (String foreign : List.of("readme", "lease-1", "lease-00000000x0", "release", "lock-0000000001")) {
            leader.submit(new Request.Create(LEASES + "/" + foreign, null, Acl.OPEN, CreateMode.PERSISTENT));
        }
        assertThat(held()).isEqualTo(1);
        assertThat(EntryName.isPermit("lease--2147483648")).isTrue();
        assertThat(EntryName.isPermit("lease--000000001")).isTrue();
        take(B, 1, 2);
        assertThat(held()).isEqualTo(2);
    }

    @Test
    void invalid_permit_requests_are_rejected() {
        Result bad = new Result.Failed(ErrorCode.BAD_ARGUMENTS);
        assertThat(take(A, 0, 1)).isEqualTo(bad);
        assertThat(take(A, Permits.COUNT_MAX + 1, 1)).isEqualTo(bad);
        assertThat(take(A, 1, -1)).isEqualTo(bad);
        assertThat(take(A.replace("lock-", "__READ__"), 1, 1)).isEqualTo(bad);
        assertThat(take(A.replace("lock-", "lease-"), 1, 1)).isEqualTo(bad);
        for (String queue : List.of("/locks", "/locks/s", "/locks/s/lockses")) {
            Request.NewEntry entry = new Request.NewEntry(queue, 0, A, null);
            assertThat(leader.submit(new Request.TakePermits(entry, 1, 1, Acl.OPEN, false, false)))
                    .isEqualTo(bad);
        }
        assertThat(leader.in(0).submit(take(A, 1, 1, false, false))).isEqualTo(bad);
    }

    /** Under random operations, no grant exceeds the maximum or overtakes a waiter, and the count stays correct. */
    @ParameterizedTest
    @Tag("trap-34")
    @ValueSource(longs = {1, 2})
    void random_operations_never_grant_more_than_the_maximum(long seed) throws IOException {
        Random random = new Random(seed);
        int max = 3;
        for (int step = 0; step < 2_000; step++) {
            int before = held();
            int waited = waiting();
            long session = 8 + random.nextInt(2);
            if (leader.tree().session(session) == null) {
                leader.open(session);
            }
            leader.in(session);
            int roll = random.nextInt(20);
            if (roll < 10) {
                String prefix = "_c_%08d-1111-1111-1111-111111111111-lock-".formatted(step);
                leader.submit(take(prefix, 1 + random.nextInt(3), 3, random.nextBoolean(), random.nextBoolean()));
                assertThat(held() > before && (held() > max || waited > 0)).isFalse();
            } else if (roll < 18) {
                List<String> mine = new ArrayList<>(leader.tree().ephemerals(session));
                if (!mine.isEmpty()) {
                    leader.delete(mine.get(random.nextInt(mine.size())));
                }
            } else if (roll == 18) {
                leader.in(0).submit(new Request.ExpireSession(session));
            } else if (leader.tree().node("/locks/s") != null) {
                max = random.nextInt(6);
                byte[] data = {0, 0, 0, (byte) max};
                leader.submit(
                        leader.tree().node("/locks/s/max") == null
                                ? new Request.Create("/locks/s/max", data, Acl.OPEN, CreateMode.PERSISTENT)
                                : new Request.SetData("/locks/s/max", data, -1));
            }
            ZNode leases = leader.tree().node(LEASES);
            assertThat(held()).isEqualTo(leases == null ? 0 : leases.childCount());
            if (step % 50 == 0) {
                ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
                TreeFormat.write(leader.tree(), snapshot);
                DataTree loaded = TreeFormat.read(new ByteArrayInputStream(snapshot.toByteArray()));
                assertThat(loaded.leaseCount(LEASES)).isEqualTo(held());
            }
        }
    }

    @NewSeeds(50)
    void grants_never_exceed_the_maximum_for_new_seeds(long seed) throws IOException {
        random_operations_never_grant_more_than_the_maximum(seed);
    }
}
