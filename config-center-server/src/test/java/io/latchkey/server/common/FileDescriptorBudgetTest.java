package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FileDescriptorBudgetTest {
    private long others = 100;
    private int connections;

    private FileDescriptorBudget of(long max) {
        FileDescriptorBudget descriptors = new FileDescriptorBudget(max, () -> others + connections);
        descriptors.measure();
        return descriptors;
    }

    private void fill(FileDescriptorBudget descriptors, boolean first) {
        while (descriptors.hasCapacity(first)) {
            descriptors.opened();
            connections++;
        }
    }

    @Test
    void clients_leave_some_to_the_journal_and_half_of_these_to_those_who_ask_what_is_wrong() {
        FileDescriptorBudget descriptors = of(1_024);
        fill(descriptors, false);
        assertThat(connections).isEqualTo(1_024 - 64 - 100);
        assertThat(descriptors.alert()).contains("960 of 1024 file descriptors are in use", "LimitNOFILE");
        fill(descriptors, true);
        assertThat(connections).isEqualTo(1_024 - 32 - 100);
        for (int i = 0; i < 33; i++) {
            descriptors.closed();
        }
        assertThat(descriptors.hasCapacity(false)).isTrue();
        assertThat(descriptors.alert()).isNull();
    }

    @Test
    void what_else_is_open_counts_when_it_was_measured() {
        FileDescriptorBudget descriptors = of(1_024);
        descriptors.opened();
        connections++;
        others = 959;
        descriptors.measure();
        assertThat(descriptors.hasCapacity(false)).isFalse();
        others = -2;
        descriptors.measure();
        assertThat(descriptors.hasCapacity(false)).as("could not be counted").isFalse();
        others = 100;
        descriptors.measure();
        assertThat(descriptors.hasCapacity(false)).isTrue();
    }

    @Test
    void nothing_is_refused_where_the_system_tells_no_limit() {
        assertThat(of(0).hasCapacity(false)).isTrue();
    }
}
