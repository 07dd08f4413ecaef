package io.latchkey.testing.rehearsal;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Scrapes as the input series of a promtool test. Alerts wait for minutes, so the last state is prolonged: gauges keep
 * their values, and counters keep the rates that they have had since {@code steady}.
 *
 * @param steady a scrape after the last one-off event; if it is the last scrape, the counters stop
 * @param origin the wall clock time that corresponds to promtool's time 0
 */
record Replay(List<Scrape> scrapes, Scrape steady, Instant origin) {
    /** Longer than the real interval, because an operation in production is slower. */
    static final Duration INTERVAL = Duration.ofSeconds(10);

    /** The job in which a stopped server has {@code up == 0}. */
    static final String STATIC = "static";

    /** The job in which a stopped server is not a target, like a Pending pod. */
    static final String DISCOVERED = "discovered";

    private static final long PROLONGED_SAMPLES = Duration.ofMinutes(20).dividedBy(INTERVAL);

    Duration length() {
        return INTERVAL.multipliedBy(scrapes.size() - 1 + PROLONGED_SAMPLES);
    }

    List<Map<String, String>> inputSeries() {
        List<Map<String, String>> input = new ArrayList<>();
        for (int id : Deployment.SERVERS) {
            input.add(series("up", STATIC, id, scrape -> metrics(scrape, id).isEmpty() ? 0.0 : 1.0));
            input.add(series("up", DISCOVERED, id, scrape -> upIfListening(scrape, id)));
            Set<String> names = new TreeSet<>();
            scrapes.forEach(scrape -> names.addAll(metrics(scrape, id).keySet()));
            for (String name : names) {
                for (String job : List.of(STATIC, DISCOVERED)) {
                    input.add(
                            series(name, job, id, scrape -> metrics(scrape, id).get(name)));
                }
            }
        }
        return input;
    }

    private static Map<String, Double> metrics(Scrape scrape, int id) {
        return scrape.servers().getOrDefault(id, Map.of());
    }

    private static @Nullable Double upIfListening(Scrape scrape, int id) {
        if (!scrape.servers().containsKey(id)) {
            return null;
        }
        return metrics(scrape, id).isEmpty() ? 0.0 : 1.0;
    }

    private Map<String, String> series(String name, String job, int id, Function<Scrape, @Nullable Double> sample) {
        String metric = name.replaceFirst("\\{.*", "");
        String ownLabels = metric.equals(name) ? "}" : "," + name.substring(metric.length() + 1);
        return Map.of(
                "series",
                metric + "{job='" + job + "',instance='" + id + "'" + ownLabels,
                "values",
                values(metric, sample));
    }

    private String values(String metric, Function<Scrape, @Nullable Double> sample) {
        long offset = metric.matches(".*_(timestamp|expiry)_seconds") ? origin.getEpochSecond() : 0;
        StringJoiner values = new StringJoiner(" ");
        for (Scrape scrape : scrapes) {
            Double value = sample.apply(scrape);
            values.add(value == null || value.isNaN() ? "stale" : number(value == 0 ? 0 : value - offset));
        }
        Scrape last = scrapes.getLast();
        Double to = sample.apply(last);
        if (to == null || to.isNaN()) {
            return values.toString();
        }
        Double from = sample.apply(steady);
        double step = from != null && from < to && metric.matches(".*_(total|bucket|count|sum)")
                ? (to - from) * INTERVAL.toNanos() / (last.time() - steady.time())
                : 0;
        return values + "+" + number(step) + "x" + PROLONGED_SAMPLES;
    }

    private static String number(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }
}
