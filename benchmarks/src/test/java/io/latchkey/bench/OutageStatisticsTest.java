package io.latchkey.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutageStatisticsTest {
    private static FailoverCommand.Failover.Outage outage(double millis) {
        return new FailoverCommand.Failover.Outage(millis, 1, 2);
    }

    @Test
    void outages_report_median_best_and_worst_duration() {
        FailoverCommand.Outages odd = new FailoverCommand.Outages(List.of(outage(30), outage(10), outage(500)));
        assertThat(List.of(odd.medianMillis(), odd.bestMillis(), odd.worstMillis()))
                .containsExactly(30.0, 10.0, 500.0);
        assertThat(new FailoverCommand.Outages(List.of(outage(30), outage(10))).medianMillis())
                .isEqualTo(20);
    }

    @Test
    void lost_connections_and_writes_are_summed() {
        FailoverCommand.Outages all = new FailoverCommand.Outages(List.of(outage(30), outage(10), outage(500)));
        assertThat(List.of(all.connectionsLost(), all.writesLost())).containsExactly(3, 6);
    }
}
