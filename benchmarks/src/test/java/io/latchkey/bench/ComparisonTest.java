package io.latchkey.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.bench.Comparison.Rounds;
import io.latchkey.bench.Comparison.SliceRunner;
import io.latchkey.bench.MeasurementSeries.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private static Slice slice(long perSecond) {
        return new Slice(perSecond, 1, new Histogram(3), 0);
    }

    private static MeasurementSeries series(long... perSecond) {
        return new MeasurementSeries(
                LongStream.of(perSecond).mapToObj(ComparisonTest::slice).toList());
    }

    @Test
    void the_order_of_the_targets_reverses_in_each_round() throws Exception {
        List<Long> order = new ArrayList<>();
        List<SliceRunner> targets = LongStream.of(1, 2, 3)
                .<SliceRunner>mapToObj(id -> (warmUp, measured) -> {
                    order.add(id);
                    return slice(id);
                })
                .toList();

        Rounds rounds = Rounds.of(2, 0, 0, targets);

        assertThat(order).containsExactly(1L, 2L, 3L, 3L, 2L, 1L);
        assertThat(rounds.series()).extracting(MeasurementSeries::perSecond).containsExactly(1.0, 2.0, 3.0);
    }

    @Test
    void only_a_consistent_slowdown_is_a_regression() {
        MeasurementSeries earlier = series(100, 100, 100, 100, 100);

        assertThat(CompareCommand.isRegression(series(90, 91, 92, 93, 120), earlier))
                .isTrue();
        assertThat(CompareCommand.isRegression(series(50, 60, 92, 100, 101), earlier))
                .as("noise")
                .isFalse();
        assertThat(CompareCommand.isRegression(series(97, 97, 97, 97, 97), earlier))
                .as("within the tolerance")
                .isFalse();
    }
}
