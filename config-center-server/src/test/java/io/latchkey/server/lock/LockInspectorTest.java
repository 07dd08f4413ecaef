package io.latchkey.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

class LockInspectorTest {
    private final Leader leader = new Leader();

    private void node(String path) {
        leader.submit(new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT));
    }

    private List<LockQueue> queues() {
        return LockInspector.list(
                        leader.tree(), SortOrder.NAME, null, 100, 100, path -> true, (entry, node) -> node.ctime())
                .queues();
    }

    private LockQueue queue(String path, int entriesMax) {
        LockQueue queue = LockInspector.at(leader.tree(), path, entriesMax);
        assertThat(queue).isNotNull();
        return queue;
    }

    private static List<String> entries(List<LockQueueEntry> entries) {
        return entries.stream().map(LockQueueEntry::name).toList();
    }

    @Test
    void an_empty_tree_has_no_locks() {
        assertThat(LockInspector.list(
                        DataTree.empty(), SortOrder.NAME, null, 10, 10, path -> true, (entry, node) -> node.ctime()))
                .isEqualTo(new LockInspector.QueueListing(List.of(), 0, true, null));
        assertThat(LockInspector.at(DataTree.empty(), "/locks/a", 10)).isNull();
    }

    @Test
    void queue_is_in_grant_order_across_sequence_number_overflow() {
        node("/locks/a");
        for (String number : List.of("2147483646", "2147483647", "-2147483648", "-2147483647")) {
            node("/locks/a/x-lock-" + number);
        }
        LockQueue queue = queues().get(0);
        assertThat(queue.held()).isEqualTo(1);
        assertThat(queue.waiting()).isEqualTo(3);
        assertThat(entries(queue.holders())).containsExactly("x-lock-2147483646");
        assertThat(entries(queue.queue()))
                .containsExactly("x-lock-2147483647", "x-lock--2147483648", "x-lock--2147483647");
        assertThat(queue.holders().get(0).token())
                .isEqualTo(leader.stat("/locks/a/x-lock-2147483646").czxid());
    }

    @Test
    void leading_readers_share_the_lock_and_later_ones_queue_after_a_writer() {
        node("/locks/a");
        for (String entry : List.of(
                "r-__READ__0000000001", "s-__READ__0000000002", "w-__WRIT__0000000003", "t-__READ__0000000004")) {
            node("/locks/a/" + entry);
        }
        LockQueue queue = queue("/locks/a", 10);
        assertThat(queue.held()).isEqualTo(2);
        assertThat(entries(queue.holders())).containsExactly("r-__READ__0000000001", "s-__READ__0000000002");
        assertThat(queue.queue()).extracting(LockQueueEntry::mode).containsExactly(LockMode.WRITER, LockMode.READER);
        assertThat(queue("/locks/a", 1).queue())
                .extracting(LockQueueEntry::mode)
                .containsExactly(LockMode.WRITER);
        leader.submit(new Request.Delete("/locks/a/r-__READ__0000000001", -1));
        leader.submit(new Request.Delete("/locks/a/s-__READ__0000000002", -1));
        assertThat(queue("/locks/a", 10).holders())
                .extracting(LockQueueEntry::mode)
                .containsExactly(LockMode.WRITER);
        assertThat(queue("/locks/a", 10).held()).isEqualTo(1);
    }

    @Test
    void znodes_that_are_not_lock_queues_are_omitted() {
        node("/locks/notes");
        node("/locks/notes/readme");
        node("/locks/orders");
        node("/locks/orders/x-lock-12");
        assertThat(queues()).isEmpty();
    }

    @Test
    void nested_locks_elections_and_other_queues_are_listed_by_type() {
        node("/locks/a");
        node("/locks/a/x-lock-0000000001");
        node("/locks/a/b");
        node("/locks/a/b/x-lock-0000000001");
        node("/elections");
        node("/elections/a");
        node("/elections/a/x-lock-0000000001");
        node("/app");
        node("/app/x-lock-0000000001");
        assertThat(queues())
                .extracting(queue -> queue.kind() + " " + queue.name())
                .containsExactly(
                        QueueType.LOCK + " a",
                        QueueType.LOCK + " a/b",
                        QueueType.ELECTION + " a",
                        QueueType.OTHER + " /app");
    }

    @Test
    void truncated_listing_reports_the_full_counts() {
        for (int i = 0; i < 5; i++) {
            node("/locks/l" + i);
            for (int j = 0; j <= i; j++) {
                node("/locks/l" + i + "/x-lock-000000000" + j);
            }
        }
        LockInspector.QueueListing byName = LockInspector.list(
                leader.tree(), SortOrder.NAME, null, 3, 2, path -> true, (entry, node) -> node.ctime());
        assertThat(byName.total()).isEqualTo(5);
        assertThat(byName.queues()).extracting(LockQueue::name).containsExactly("l0", "l1", "l2");
        LockInspector.QueueListing byWaiting = LockInspector.list(
                leader.tree(), SortOrder.WAITING, null, 2, 2, path -> true, (entry, node) -> node.ctime());
        assertThat(byWaiting.queues()).extracting(LockQueue::name).containsExactly("l4", "l3");
        assertThat(byWaiting.queues().get(0).queue()).hasSize(2);
        assertThat(byWaiting.queues().get(0).waiting()).isEqualTo(4);
    }
}
