package io.latchkey.testing.rehearsal;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.testing.faults.check.CheckResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Evaluates the alert rules on the scraped metrics with promtool, separately for each operation. */
final class AlertCheck {
    private record Expectation(String name, String failure, Replay replay, String query, List<String> jobs) {}

    private static final String FIRING = "ALERTS{alertstate='firing'}";

    final CheckResult result = new CheckResult("alerts");

    private final List<Expectation> expectations = new ArrayList<>();

    AlertCheck() {
        result.verified("replays", 0, 0);
    }

    /** Expects the alert of the mishap, with both kinds of target discovery. */
    void lasted(Operation mishap, Replay replay) {
        expectations.add(new Expectation(
                mishap + "-lasting",
                mishap.alert + " does not fire if " + mishap + " lasts",
                replay,
                "group by (job) (ALERTS{alertstate='firing',alertname='" + mishap.alert + "'})",
                List.of(Replay.STATIC, Replay.DISCOVERED)));
    }

    /** Expects that every alert clears. */
    void repaired(Operation mishap, Replay replay) {
        expectations.add(new Expectation(
                mishap + "-repaired", "an alert keeps firing after " + mishap, replay, FIRING, List.of()));
    }

    /** Expects that no alert fires at any time. */
    void performed(Operation routine, Replay replay) {
        expectations.add(new Expectation(
                routine.toString(),
                "an alert fires for " + routine,
                replay,
                "last_over_time(" + FIRING + "[1d])",
                List.of()));
    }

    /** Leaves a file with the samples for each expectation, which {@code promtool test rules} can run again. */
    void evaluate(Path rules, Path directory) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        ObjectMapper json = new ObjectMapper();
        int evaluated = 0;
        for (Expectation expected : expectations) {
            Path file = directory.resolve("%02d-%s.json".formatted(++evaluated, expected.name()));
            json.writerWithDefaultPrettyPrinter().writeValue(file.toFile(), testFile(rules.toRealPath(), expected));
            Process promtool = new ProcessBuilder("promtool", "test", "rules", file.toString())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (promtool.waitFor() != 0) {
                int actual = output.indexOf("got:");
                if (actual < 0) {
                    throw new IOException("promtool cannot evaluate " + file + ": " + output);
                }
                result.violation(
                        expected.replay().steady().time(),
                        expected.failure() + "; " + output.substring(actual).strip());
            }
            result.verified("replays", evaluated, 0);
        }
    }

    private static Map<String, Object> testFile(Path rules, Expectation expected) {
        List<Map<String, Object>> samples = expected.jobs().stream()
                .map(job -> Map.<String, Object>of("labels", "{job='" + job + "'}", "value", 1))
                .toList();
        Map<String, Object> query = Map.of(
                "expr",
                expected.query(),
                "eval_time",
                expected.replay().length().toSeconds() + "s",
                "exp_samples",
                samples);
        Map<String, Object> test = Map.of(
                "interval", Replay.INTERVAL.toSeconds() + "s",
                "input_series", expected.replay().inputSeries(),
                "promql_expr_test", List.of(query));
        return Map.of("rule_files", List.of(rules.toString()), "evaluation_interval", "30s", "tests", List.of(test));
    }
}
