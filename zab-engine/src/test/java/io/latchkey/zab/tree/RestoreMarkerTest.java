package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An ensemble writes, elects leaders, is saved, and gets any of its old trees back, or one from elsewhere. Clients have
 * copies of all these times. Nobody may take one for a part of the present history that it isn't.
 */
class RestoreMarkerTest {
    private static final int SCHEDULES = 300;
    private static final int STEPS = 250;

    /** What somebody might leave out. */
    private enum Mistake {
        NONE,
        /** The tree does not say that it has taken the place of others. */
        NOT_MARKED,
        /** The first leader begins as any other. */
        NOTHING_FIRST,
        /** The same tree leads to the same epoch each time. */
        TIMELESS
    }

    /** @param transactions by their zxids, each with a number of its own */
    private record Saved(DataTree tree, Map<Long, Integer> transactions) {}

    /** @param last the number of the transaction at that zxid */
    private record Copy(long zxid, @Nullable Integer last, int beginning) {}

    private static final class Ensemble {
        private final Preparer preparer = new Preparer(List.of());
        private final Random random;
        private final Mistake mistake;
        private final List<Saved> saved = new ArrayList<>();
        private final List<Copy> copies = new ArrayList<>();
        private Map<Long, Integer> transactions = new TreeMap<>();
        private DataTree tree = DataTree.empty();
        private long epoch = 1;
        /** Of the last restore. */
        private long told;

        private @Nullable Saved restored;
        private int beginnings;
        private int numbers;
        private long nowMs;

        Ensemble(long seed, Mistake mistake) {
            this.random = new Random(seed);
            this.mistake = mistake;
        }

        void step() {
            switch (random.nextInt(20)) {
                case 0, 1 -> elect();
                case 2 -> saved.add(new Saved(tree, new TreeMap<>(transactions)));
                case 3 -> replace(false);
                case 4 -> replace(random.nextInt(4) == 0);
                case 5, 6, 7, 8 -> copies.add(new Copy(tree.zxid(), transactions.get(tree.zxid()), beginnings));
                default -> write(new Request.SetData("/config", new byte[0], Request.ANY_VERSION));
            }
        }

        private void elect() {
            nowMs += 1_000 + random.nextInt(100_000);
            epoch++;
        }

        private void write(Request request) {
            long zxid = Math.max(tree.zxid(), Zxid.of(epoch, 0)) + 1;
            tree = preparer.prepare(tree, zxid, 1, 1, nowMs, Submission.ofServer(request))
                    .applied()
                    .tree();
            transactions.put(zxid, ++numbers);
        }

        /** By a backup, or by the tree of another ensemble. */
        private void replace(boolean foreign) {
            if (saved.isEmpty()) {
                return;
            }
            nowMs += 100_000;
            beginnings++;
            Saved old = saved.get(random.nextInt(saved.size()));
            transactions = foreign ? new TreeMap<>() : new TreeMap<>(old.transactions());
            if (foreign) {
                tree = DataTree.empty();
                epoch = 1 + random.nextInt(5);
                write(new Request.Sync());
                tree = mistake == Mistake.NOT_MARKED ? tree : RestoreMarker.of(tree);
                epoch += RestoreMarker.EPOCHS_AHEAD;
            } else {
                epoch = Zxid.epoch(old.tree().zxid()) + RestoreMarker.EPOCHS_AHEAD;
                if (epoch < told || (epoch == told && old != restored)) { // as people are told to do it
                    epoch = told + RestoreMarker.EPOCHS_AHEAD;
                }
                told = epoch;
                restored = old;
                tree = new RestoredTreeFactory(List.of()).of(old.tree(), Zxid.of(epoch, 1), List.of());
            }
            epoch = 1 + (mistake == Mistake.TIMELESS ? epoch : RestoreMarker.epoch(epoch, nowMs));
            if (mistake == Mistake.NOT_MARKED && RestoreMarker.isPresentIn(tree)) {
                write(new Request.Delete("/latchkey/" + RestoreMarker.NAME, Request.ANY_VERSION));
            }
            Request first = RestoreMarker.firstRequest(tree);
            if (first != null && mistake != Mistake.NOTHING_FIRST) {
                write(first);
                assertThat(RestoreMarker.firstRequest(tree)).isNull();
            }
        }

        void check() {
            for (Copy copy : copies) {
                boolean ends = RestoreMarker.invalidatesCache(tree, copy.zxid());
                if (!Objects.equals(copy.last(), transactions.get(copy.zxid()))) {
                    assertThat(ends || copy.zxid() > tree.zxid())
                            .as("%s is noticed at %s", copy, Zxid.toString(tree.zxid()))
                            .isTrue();
                } else if (copy.beginning() == beginnings) {
                    assertThat(ends).as("%s goes on", copy).isFalse();
                    assertThat(RestoreMarker.invalidatesSession(tree, copy.zxid()))
                            .isFalse();
                }
            }
        }
    }

    private static void run(long seed, Mistake mistake) {
        Ensemble ensemble = new Ensemble(seed, mistake);
        for (int i = 0; i < STEPS; i++) {
            ensemble.step();
            ensemble.check();
        }
    }

    @Test
    void each_copy_of_something_that_never_happened_is_noticed_at_any_time() {
        for (long seed = 0; seed < SCHEDULES; seed++) {
            try {
                run(seed, Mistake.NONE);
            } catch (AssertionError e) {
                throw new AssertionError("schedule " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void mistakes_are_noticed(Mistake mistake) {
        int noticed = 0;
        for (long seed = 0; seed < SCHEDULES && noticed == 0; seed++) {
            try {
                run(seed, mistake);
            } catch (AssertionError e) {
                noticed++;
            }
        }
        assertThat(noticed).isPositive();
    }

    @Test
    void sessions_go_on_that_have_seen_no_more_than_what_was_saved() {
        Leader leader = new Leader();
        leader.open(8).create("/app");
        long known = leader.tree().zxid();
        DataTree imported = RestoreMarker.of(leader.tree());
        assertThat(imported.zxid()).isEqualTo(known);
        assertThat(HiddenDefaultNodes.childNames("/", imported.node("/")))
                .as("as in ZooKeeper")
                .containsExactlyInAnyOrder("app", "zookeeper");
        Request first = Objects.requireNonNull(RestoreMarker.firstRequest(imported));
        DataTree tree = new Preparer(List.of())
                .prepare(imported, Zxid.of(9, 1), 1, 1, 1, Submission.ofServer(first))
                .applied()
                .tree();
        assertThat(RestoreMarker.invalidatesSession(tree, known)).isFalse();
        assertThat(RestoreMarker.invalidatesSession(tree, known + 1)).isTrue();
        assertThat(RestoreMarker.invalidatesSession(tree, Zxid.of(9, 1))).isFalse();
        assertThat(RestoreMarker.invalidatesCache(tree, known))
                .as("of another Latchkey")
                .isTrue();
        assertThat(RestoreMarker.invalidatesCache(tree, 0)).as("of nothing").isFalse();
    }

    @Test
    void a_tree_that_an_earlier_release_has_restored_is_known_by_its_epoch() {
        Leader leader = new Leader();
        leader.create("/app");
        long held = Zxid.of(3, 700);
        DataTree tree = leader.tree();
        for (long epoch : new long[] {4, 3 + RestoreMarker.EPOCHS_AHEAD}) {
            tree = new Preparer(List.of())
                    .prepare(tree, Zxid.of(epoch, 1), 1, 1, 1, Submission.ofServer(new Request.Sync()))
                    .applied()
                    .tree();
            assertThat(RestoreMarker.invalidatesCache(tree, held)).isEqualTo(epoch > 4);
        }
    }
}
