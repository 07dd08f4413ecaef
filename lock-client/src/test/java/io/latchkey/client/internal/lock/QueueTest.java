package io.latchkey.client.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.internal.lock.SingleLease.Downgrade;
import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests queue order and lock name validation. */
class QueueTest {

    private static String node(int sequence) {
        return String.format("_c_00000000-0000-0000-0000-000000000000-lock-%010d", sequence);
    }

    @Test
    @Tag("trap-10")
    void trap_10_queue_order_survives_sequence_number_overflow() {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            expected.add(node(Integer.MAX_VALUE - 3 + i)); // overflows in the middle
        }
        assertThat(expected).contains(node(Integer.MAX_VALUE), node(Integer.MIN_VALUE));
        List<String> children = new ArrayList<>(expected);
        for (int seed = 0; seed < 50; seed++) {
            Collections.shuffle(children, new Random(seed));
            QueueSnapshot queue = QueueSnapshot.of(children);
            assertThat(queue.entries).extracting(EntryName::name).containsExactlyElementsOf(expected);
            assertThat(queue.blockerOf(expected.get(0))).isNull();
            assertThat(queue.blockerOf(node(Integer.MIN_VALUE)))
                    .isEqualTo(new EntryName(node(Integer.MAX_VALUE), EntryKind.LOCK, Integer.MAX_VALUE));
        }
    }

    @Test
    @Tag("trap-10")
    void negative_sequence_numbers_of_different_lengths_sort_numerically() {
        QueueSnapshot queue = QueueSnapshot.of(List.of(node(-999_999_999), node(0), node(-1), node(-1_000_000_000)));
        assertThat(queue.entries).extracting(EntryName::sequence).containsExactly(-1_000_000_000, -999_999_999, -1, 0);
    }

    @Test
    void children_that_are_not_entries_are_ignored() {
        QueueSnapshot queue =
                QueueSnapshot.of(List.of("lock-", "a-lock-1", node(7), "b-lock-99999999999", "x-lock-0000000003", "y"));
        assertThat(queue.entries).extracting(EntryName::sequence).containsExactly(3, 7);
        assertThat(queue.indexOf("y")).isEqualTo(-1);
        assertThat(queue.first("_c_0")).isEqualTo(new EntryName(node(7), EntryKind.LOCK, 7));
        assertThat(queue.first("_c_1")).isNull();
        assertThat(QueueSnapshot.of(List.of()).isFree(EntryKind.WRITER)).isTrue();
    }

    @Test
    void kazoo_entries_are_part_of_the_queue() {
        String writer = "3f46495f__lock__0000000001";
        List<String> readers = List.of("1b2c3d4e__rlock__0000000002", "0a1b2c3d__rlock__0000000003");
        QueueSnapshot queue = QueueSnapshot.of(List.of(readers.get(1), node(4), readers.get(0), writer));
        assertThat(queue.entries)
                .extracting(EntryName::name)
                .containsExactly(writer, readers.get(0), readers.get(1), node(4));
        assertThat(queue.holders()).extracting(EntryName::name).containsExactly(writer);
        assertThat(QueueSnapshot.of(readers).holders()).hasSize(2);
        assertThat(QueueSnapshot.of(readers).isFree(EntryKind.READER)).isTrue();
    }

    @Test
    @Tag("trap-37")
    void trap_37_only_earlier_entries_block_and_readers_do_not_block_readers() {
        QueueSnapshot queue = QueueSnapshot.of(List.of(
                "c-__READ__0000000003",
                "e-__READ__0000000005",
                "d-__WRIT__0000000004",
                "a-__READ__0000000001",
                "b-__READ__0000000002",
                "f-lock-0000000006"));
        assertThat(queue.blockerOf("a-__READ__0000000001")).isNull();
        assertThat(queue.blockerOf("c-__READ__0000000003")).isNull();
        assertThat(queue.blockerOf("d-__WRIT__0000000004").name()).isEqualTo("c-__READ__0000000003");
        assertThat(queue.blockerOf("e-__READ__0000000005").name()).isEqualTo("d-__WRIT__0000000004");
        assertThat(queue.blockerOf("f-lock-0000000006").name()).isEqualTo("e-__READ__0000000005");
        assertThat(queue.holders()).hasSize(3);
        assertThat(queue.isFree(EntryKind.READER)).isFalse();
        assertThat(QueueSnapshot.of(List.of("a-__READ__0000000001")).isFree(EntryKind.READER))
                .isTrue();
        assertThat(QueueSnapshot.of(List.of("a-__READ__0000000001")).isFree(EntryKind.LOCK))
                .isFalse();
    }

    @Test
    void writer_sorts_before_its_downgraded_reader() {
        QueueSnapshot queue = QueueSnapshot.of(List.of("a-__READ__0000000001", "b-__WRIT__0000000001"));
        assertThat(queue.entries).extracting(EntryName::shared).containsExactly(false, true);
        assertThat(Downgrade.readerPath("/locks/__WRIT__/_c_1-__WRIT__-2147483648"))
                .isEqualTo("/locks/__WRIT__/_c_1-__READ__-2147483648");
    }

    @Test
    void hierarchical_lock_name_maps_to_container_znodes() {
        QueuePath path = new QueuePath("/a/locks", "orders/42");
        assertThat(path.path()).isEqualTo("/a/locks/orders/42");
        assertThat(path.persistentParents()).containsExactly("/a", "/a/locks");
        assertThat(path.containers()).containsExactly("/a/locks/orders", "/a/locks/orders/42");
    }

    @Test
    void scope_is_a_container() {
        QueuePath path = new QueuePath("/locks/prod", "job");
        assertThat(path.persistentParents()).containsExactly("/locks");
        assertThat(path.containers()).containsExactly("/locks/prod", "/locks/prod/job");
    }

    @Test
    void invalid_lock_names_are_rejected() {
        for (String name : List.of("", "/a", "a/", "a//b", "..", "a/./b", "a\u0000", "x".repeat(513), node(1))) {
            assertThatThrownBy(() -> new QueuePath("/locks", name))
                    .as(name)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
