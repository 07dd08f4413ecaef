package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.testing.NewSeeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the queue index with a naive scan of all znodes. */
class EntryQueueTest {
    private static final Pattern ENTRY =
            Pattern.compile(".*(lock-|__WRIT__|__READ__|__lock__|__rlock__)(\\d{10}|-\\d{9,10})");
    private static final List<String> QUEUES = List.of("/q", "/q/deep", "/r");
    private static final List<String> PREFIXES = List.of(
            "_c_a-lock-",
            "_c_b-__WRIT__",
            "_c_c-__READ__",
            "_c_d-__READ__",
            "x-",
            "lock-",
            "_c_11111111-1111-8111-8111-111111111111-delay1-lock-",
            "_c_11111111-1111-8111-8111-111111111111-delay1-__READ__",
            "11111111111141118111111111111111__lock__",
            "22222222222242228222222222222222__rlock__");

    private final Leader leader = new Leader();

    private record Entry(String name, int sequence, boolean shared) {}

    private static List<Entry> naive(DataTree tree, String path) {
        List<Entry> entries = new ArrayList<>();
        ZNode node = tree.node(path);
        for (String name : node == null ? List.<String>of() : node.childNames()) {
            Matcher entry = ENTRY.matcher(name);
            if (entry.matches()) {
                long number = Long.parseLong(entry.group(2));
                if (number == (int) number) {
                    boolean shared = List.of("__READ__", "__rlock__").contains(entry.group(1));
                    entries.add(new Entry(name, (int) number, shared));
                }
            }
        }
        entries.sort(Comparator.comparingInt(Entry::sequence)
                .thenComparing(Entry::shared)
                .thenComparing(Entry::name));
        return entries;
    }

    private static void compare(DataTree tree) {
        int used = 0;
        for (String path : QUEUES) {
            List<Entry> entries = naive(tree, path);
            EntryQueue queue = tree.queue(path);
            used += entries.isEmpty() ? 0 : 1;
            assertThat(queue.names())
                    .as(path)
                    .isEqualTo(entries.stream().map(Entry::name).toList());
            assertThat(queue.size()).isEqualTo(entries.size());
            for (int limit : new int[] {0, 1, 2, 1_000}) {
                assertThat(queue.first(limit)).isEqualTo(queue.names().subList(0, Math.min(limit, entries.size())));
            }
            long leadingReaders = entries.stream().takeWhile(Entry::shared).count();
            List<Entry> granted =
                    entries.stream().limit(Math.max(1, leadingReaders)).toList();
            assertThat(entries.stream()
                            .filter(queued -> queue.isGranted(queued.name()))
                            .toList())
                    .as(path)
                    .isEqualTo(granted);
            assertThat(queue.grantedCount()).as(path).isEqualTo(granted.size());
            assertThat(queue.isFree(false)).isEqualTo(entries.isEmpty());
            assertThat(queue.isFree(true)).isEqualTo(entries.stream().allMatch(Entry::shared));
            assertThat(queue.isGranted("_c_z-lock-0000000000")).isFalse();
        }
        assertThat(tree.queuePaths())
                .containsExactlyInAnyOrderElementsOf(QUEUES.stream()
                        .filter(path -> tree.queue(path).size() > 0)
                        .toList());
        assertThat(tree.indexes.queues().count())
                .as("empty queues are not kept")
                .isEqualTo(used);
    }

    /** Comparing sorted lists avoids the quadratic cost of AssertJ's comparison in any order. */
    private static List<String> sorted(List<String> names) {
        return names.stream().sorted().toList();
    }

    private static DataTree reloaded(DataTree tree) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TreeFormat.write(tree, out);
        return TreeFormat.read(new ByteArrayInputStream(out.toByteArray()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void queue_index_matches_a_naive_scan_under_random_operations(long seed) throws IOException {
        Random random = new Random(seed);
        QUEUES.forEach(leader::create);
        for (int step = 0; step < 1_500; step++) {
            step(random);
            compare(leader.tree());
            if (step % 50 == 0) {
                compare(reloaded(leader.tree()));
            }
        }
    }

    @NewSeeds(50)
    void queue_index_matches_a_naive_scan_for_new_seeds(long seed) throws IOException {
        queue_index_matches_a_naive_scan_under_random_operations(seed);
    }

    private void step(Random random) {
        long session = 1 + random.nextInt(3);
        int roll = random.nextInt(40);
        if (leader.tree().session(session) == null) {
            leader.open(session);
        } else if (roll == 0) {
            leader.submit(Submission.ofServer(new Request.ExpireSession(session)));
        } else if (roll < 5) {
            List<Request> ops = new ArrayList<>();
            for (int i = random.nextInt(5); i >= 0; i--) {
                ops.add(op(random));
            }
            leader.in(session).submit(new Request.Multi(ops));
        } else {
            leader.in(session).submit(op(random));
        }
    }

    private Request op(Random random) {
        String queue = QUEUES.get(random.nextInt(QUEUES.size()));
        EntryQueue now = leader.tree().queue(queue);
        if (random.nextInt(12) < 5 && now.size() > 0) {
            int queued = random.nextBoolean() ? 0 : random.nextInt(now.size());
            return new Request.Delete(queue + "/" + now.names().get(queued), -1);
        }
        String name = PREFIXES.get(random.nextInt(PREFIXES.size()));
        if (random.nextInt(8) == 0) { // an arbitrary, explicit sequence number
            ZNode parent = leader.tree().node(queue);
            long number = (parent == null ? 0 : parent.createCount()) + random.nextInt(40) - 30;
            return new Request.Create(
                    queue + "/" + name + OpPreparer.sequence(number), null, Acl.OPEN, CreateMode.PERSISTENT);
        }
        return new Request.Create(queue + "/" + name, null, Acl.OPEN, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void arbitrary_sequence_numbers_keep_the_index_consistent(long seed) throws IOException {
        Random random = new Random(seed);
        leader.create("/q");
        List<String> present = new ArrayList<>();
        for (int step = 0; step < 1_000; step++) {
            if (present.isEmpty() || random.nextInt(9) < 5) {
                String kind = random.nextBoolean() ? "a-lock-" : "b-__READ__";
                String name = kind + OpPreparer.sequence(random.nextInt());
                leader.submit(new Request.Create("/q/" + name, null, Acl.OPEN, CreateMode.PERSISTENT));
                present.add(name);
            } else {
                leader.submit(new Request.Delete("/q/" + present.remove(random.nextInt(present.size())), -1));
            }
            EntryQueue queue = leader.tree().queue("/q");
            assertThat(sorted(queue.names())).isEqualTo(sorted(present));
            assertThat(queue.isFree(true)).isEqualTo(present.stream().noneMatch(name -> name.startsWith("a-lock-")));
            if (!present.isEmpty()) {
                assertThat(queue.isGranted(queue.names().get(0))).isTrue();
            }
        }
        assertThat(reloaded(leader.tree()).queue("/q").names()).containsExactlyInAnyOrderElementsOf(present);
    }

    @NewSeeds(50)
    void arbitrary_sequence_numbers_keep_the_index_consistent_for_new_seeds(long seed) throws IOException {
        arbitrary_sequence_numbers_keep_the_index_consistent(seed);
    }

    @Test
    void attempt_prefix_is_extracted_from_an_entry_name() {
        for (String kind : List.of("_c_1-lock-", "_c_1-__WRIT__", "_c_1-__READ__", "_c_1-delay15000-lock-")) {
            for (String number : List.of("0000000042", "2147483647", "-2147483648", "-214748364")) {
                assertThat(EntryName.attempt(kind + number)).isEqualTo(kind);
            }
        }
        assertThat(EntryName.attempt("lock-0000000042")).isNull();
    }

    @Test
    void entry_name_parser_rejects_near_misses() {
        for (String name : List.of(
                "lock-",
                "lock-12",
                "x-lock-000000000a",
                "lock-99999999999",
                "lock-9999999999",
                "lock--99999999999",
                "__READ__000000000",
                "0000000001",
                "clock0000000001",
                "lock-٠٠٠٠٠٠٠٠٠٠")) {
            assertThat(EntryName.parse(name)).as(name).isNull();
        }
        assertThat(EntryName.parse("lock-0000000001")).isEqualTo(new EntryName("lock-0000000001", EntryKind.LOCK, 1));
        assertThat(EntryName.parse("a/__READ__2147483647"))
                .isEqualTo(new EntryName("a/__READ__2147483647", EntryKind.READER, Integer.MAX_VALUE));
        assertThat(EntryName.parse("_c_1-__WRIT__-2147483648"))
                .isEqualTo(new EntryName("_c_1-__WRIT__-2147483648", EntryKind.WRITER, Integer.MIN_VALUE));
        assertThat(EntryName.parse("_c_1-lock--00000007")).isNull();
        for (int number : new int[] {-7, -999_999_999, -1_000_000_000, -1, 0, 7}) { // ZooKeeper's format
            String name = "_c_1-lock-" + String.format("%010d", number);
            assertThat(EntryName.parse(name)).isEqualTo(new EntryName(name, EntryKind.LOCK, number));
        }
    }

    @Test
    void queue_order_survives_sequence_number_overflow() throws IOException {
        leader.open(1);
        leader.create("/q");
        DataTree before = leader.tree();
        DataTree tree = withCreateCount(before, Integer.MAX_VALUE);
        Preparer preparer = new Preparer(List.of());
        for (int i = 0; i < 3; i++) {
            Request create = new Request.Create("/q/_c_a-lock-", null, Acl.OPEN, CreateMode.EPHEMERAL_SEQUENTIAL);
            Submission submission =
                    new Submission(1, tree.session(1).attachment(), Leader.ANONYMOUS_CALLER, null, create);
            tree = preparer.prepare(tree, tree.zxid() + 1, 1, 1, 1, submission)
                    .applied()
                    .tree();
        }
        List<String> expected = List.of("_c_a-lock-2147483647", "_c_a-lock--2147483648", "_c_a-lock--2147483647");
        assertThat(tree.queue("/q").names()).isEqualTo(expected);
        assertThat(reloaded(tree).queue("/q").names()).isEqualTo(expected);
        assertThat(tree.queue("/q").isGranted(expected.get(0))).isTrue();
    }

    @Test
    @Tag("trap-10")
    @Tag("trap-35")
    void downgraded_reader_keeps_its_position_across_sequence_overflow() throws IOException {
        leader.open(1);
        leader.create("/q");
        DataTree tree = withCreateCount(leader.tree(), 2_147_483_640);
        for (int i = 0; i < 12; i++) {
            String name = i % 4 == 3 ? "_c_r-__READ__" : "_c_w-__WRIT__";
            tree = applied(tree, create("/q/" + name, CreateMode.EPHEMERAL_SEQUENTIAL));
        }
        List<String> names = new ArrayList<>(tree.queue("/q").names());
        assertThat(names.subList(6, 9))
                .containsExactly("_c_w-__WRIT__2147483646", "_c_r-__READ__2147483647", "_c_w-__WRIT__-2147483648");
        while (!names.isEmpty()) {
            String first = names.get(0);
            if (first.contains("__WRIT__")) { // a two-step downgrade, like Curator's
                String reader = first.replace("__WRIT__", "__READ__");
                tree = applied(tree, create("/q/" + reader, CreateMode.EPHEMERAL));
                names.add(1, reader);
                assertQueue(tree, names);
                assertThat(tree.queue("/q").isGranted(reader)).isFalse();
            }
            tree = applied(tree, new Request.Delete("/q/" + first, -1));
            names.remove(0);
            assertQueue(tree, names);
        }
    }

    private static void assertQueue(DataTree tree, List<String> names) throws IOException {
        assertThat(tree.queue("/q").names()).isEqualTo(names);
        assertThat(reloaded(tree).queue("/q").names()).isEqualTo(names);
        boolean onlyReaders = true;
        for (int i = 0; i < names.size(); i++) {
            onlyReaders &= names.get(i).contains("__READ__");
            assertThat(tree.queue("/q").isGranted(names.get(i)))
                    .as("%s of %s", names.get(i), names)
                    .isEqualTo(i == 0 || onlyReaders);
        }
    }

    private static Request create(String path, CreateMode mode) {
        return new Request.Create(path, null, Acl.OPEN, mode);
    }

    private static DataTree applied(DataTree tree, Request request) {
        Submission submission = new Submission(1, tree.session(1).attachment(), Leader.ANONYMOUS_CALLER, null, request);
        return new Preparer(List.of())
                .prepare(tree, tree.zxid() + 1, 1, 1, 1, submission)
                .applied()
                .tree();
    }

    @Test
    void locks_and_counters_named_like_entries_are_in_no_queue_even_after_loading() {
        String name = "/user-lock-1234567890";
        for (String path : List.of("/q", "/q" + name, "/locks", "/locks/prod", "/locks/prod/_counters")) {
            leader.submit(new Request.Create(path, null, Acl.OPEN, CreateMode.CONTAINER));
        }
        String counter = "/locks/prod/_counters" + name;
        leader.submit(new Request.Create(counter, null, Acl.OPEN, CreateMode.PERSISTENT));

        assertThat(leader.tree().node(counter)).isNotNull();
        assertThat(leader.tree().queuePaths()).isEmpty();
        assertThat(withCreateCount(leader.tree(), 1).queuePaths()).isEmpty();
        leader.submit(new Request.Delete(counter, Request.ANY_VERSION));
        assertThat(leader.tree().node(counter)).isNull();
    }

    /** Returns the tree with the create count of {@code /q} set to {@code count}. */
    private static DataTree withCreateCount(DataTree tree, long count) {
        TreeLoader loader = TestNodeSpec.loader(tree.zxid());
        tree.sessions().forEach(loader::session);
        load("", tree.root, count, loader);
        ZNode q = tree.node("/q");
        long path = TreeDigest.path("/q");
        return loader.finish(tree.digest() + TreeDigest.node(path, counting(q, count)) - q.digest(path));
    }

    private static TestNodeSpec counting(ZNode node, long count) {
        return new TestNodeSpec(node.data(), node.acl(), node.kind(), count, node.stat());
    }

    private static void load(String name, ZNode node, long count, TreeLoader loader) {
        loader.node(name, name.equals("q") ? counting(node, count) : node);
        node.childNames().stream().sorted().forEach(child -> load(child, node.child(child), count, loader));
    }
}
