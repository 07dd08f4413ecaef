package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A cluster writes, elects leaders, takes backups, and is restored from any of its backups or from another cluster's
 * tree. Clients hold cached copies from all of these times. No client may mistake a copy from a discarded history for
 * part of the current one.
 */
class RestoreMarkerTest {
    private static final int FIXED_SEEDS = 60;
    private static final int SEARCH_SEEDS_MAX = 300;
    private static final int STEPS = 250;

    /** A step that an implementation could omit. */
    private enum PlantedBug {
        NONE,
        /** The tree is not marked as having replaced another. */
        NOT_MARKED,
        /** The first leader after a restore does not write the marker's first request. */
        NOTHING_FIRST,
        /** Restoring the same tree always leads to the same epoch. */
        TIMELESS
    }

    /**
     * @param transactions a unique number for each transaction, by zxid
     */
    private record Saved(DataTree tree, Map<Long, Integer> transactions) {}

    /** @param last the number of the transaction at that zxid */
    private record Copy(long zxid, @Nullable Integer last, int restoreCount) {}

    private static final class Ensemble {
        private final Preparer preparer = new Preparer(List.of());
        private final Random random;
        private final PlantedBug bug;
        private final List<Saved> saved = new ArrayList<>();
        private final List<Copy> copies = new ArrayList<>();
        private Map<Long, Integer> transactions = new TreeMap<>();
        private DataTree tree = DataTree.empty();
        private long epoch = 1;
        private int restores;
        private int numbers;
        private long nowMs;

        Ensemble(long seed, PlantedBug bug) {
            this.random = new Random(seed);
            this.bug = bug;
        }

        void step() {
            switch (random.nextInt(20)) {
                case 0, 1 -> elect();
                case 2 -> saved.add(new Saved(tree, new TreeMap<>(transactions)));
                case 3 -> replace(false);
                case 4 -> replace(random.nextInt(4) == 0);
                case 5, 6, 7, 8 -> copies.add(new Copy(tree.zxid(), transactions.get(tree.zxid()), restores));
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

        /** Replaces the tree with a backup or with the tree of another cluster. */
        private void replace(boolean foreign) {
            if (saved.isEmpty()) {
                return;
            }
            nowMs += 100_000;
            restores++;
            Saved old = saved.get(random.nextInt(saved.size()));
            transactions = foreign ? new TreeMap<>() : new TreeMap<>(old.transactions());
            if (foreign) {
                tree = DataTree.empty();
                epoch = 1 + random.nextInt(5);
                write(new Request.Sync());
                tree = bug == PlantedBug.NOT_MARKED ? tree : RestoreMarker.of(tree);
            } else {
                epoch = Zxid.epoch(old.tree().zxid()) + 1;
                tree = new RestoredTreeFactory(List.of()).of(old.tree(), Zxid.of(epoch, 1), List.of());
            }
            epoch = 1 + (bug == PlantedBug.TIMELESS ? epoch : nowMs / 1_000);
            if (bug == PlantedBug.NOT_MARKED && RestoreMarker.isPresentIn(tree)) {
                write(new Request.Delete("/latchkey/" + RestoreMarker.NAME, Request.ANY_VERSION));
            }
            Request first = RestoreMarker.firstRequest(tree);
            if (first != null && bug != PlantedBug.NOTHING_FIRST) {
                write(first);
                assertThat(RestoreMarker.firstRequest(tree)).isNull();
            }
        }

        void check() {
            for (Copy copy : copies) {
                boolean invalidated = RestoreMarker.invalidatesCache(tree, copy.zxid());
                if (!Objects.equals(copy.last(), transactions.get(copy.zxid()))) {
                    assertThat(invalidated || copy.zxid() > tree.zxid())
                            .as("%s is detected at %s", copy, Zxid.toString(tree.zxid()))
                            .isTrue();
                } else if (copy.restoreCount() == restores) {
                    assertThat(invalidated).as("%s remains valid", copy).isFalse();
                    assertThat(RestoreMarker.invalidatesSession(tree, copy.zxid()))
                            .isFalse();
                }
            }
        }
    }

    private static void run(long seed, PlantedBug bug) {
        Ensemble ensemble = new Ensemble(seed, bug);
        for (int i = 0; i < STEPS; i++) {
            ensemble.step();
            ensemble.check();
        }
    }

    @Test
    void cached_copy_from_a_discarded_history_is_always_detected() {
        for (long seed = 0; seed < FIXED_SEEDS; seed++) {
            try {
                run(seed, PlantedBug.NONE);
            } catch (AssertionError e) {
                throw new AssertionError("schedule " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    @Test
    @Tag("long")
    void discarded_history_is_detected_for_new_seeds(TestInfo test) {
        Seeds.forLongRun(3_000).check(test, seed -> run(seed, PlantedBug.NONE));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void planted_bugs_are_detected(PlantedBug bug) {
        int detected = 0;
        for (long seed = 0; seed < SEARCH_SEEDS_MAX && detected == 0; seed++) {
            try {
                run(seed, bug);
            } catch (AssertionError e) {
                detected++;
            }
        }
        assertThat(detected).isPositive();
    }

    @Test
    void import_invalidates_only_sessions_that_are_ahead_of_the_imported_tree() {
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
                .as("a zxid from another cluster")
                .isTrue();
        assertThat(RestoreMarker.invalidatesCache(tree, 0)).as("an empty cache").isFalse();
    }

    @Test
    void restore_by_an_older_release_is_detected_by_its_epoch_jump() {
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
