package io.latchkey.spring.internal.health;

import io.latchkey.spring.internal.connection.LogRedaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates all health indicators concurrently, with a timeout. An indicator that hangs occupies one thread, because it
 * is not invoked again until it returns. Confined to one thread.
 */
final class HealthProbe {
    static final long TIMEOUT_MS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(HealthProbe.class);

    /**
     * A server failure says nothing about the values. The availability states are read directly, because their
     * indicators are optional and report a failure during startup.
     */
    private static final Set<String> IGNORED = Set.of("latchkey", "livenessState", "readinessState");

    private final List<HealthSource> sources;
    private final Executor threads;
    private final LogRedaction redaction;
    private Map<String, CompletableFuture<String>> calls = Map.of();

    HealthProbe(List<HealthSource> sources, Executor threads, LogRedaction redaction) {
        this.redaction = redaction;
        this.sources = List.copyOf(sources);
        this.threads = threads;
    }

    /** Returns the status of each indicator by its description. Blocks for up to {@link #TIMEOUT_MS}. */
    Map<String, String> statuses() {
        Map<String, CompletableFuture<String>> started = new HashMap<>();
        Map<String, CompletableFuture<String>> results = new HashMap<>();
        sources.forEach(source -> source.indicators().forEach((beanName, indicator) -> {
            String name = nameOf(beanName);
            if (IGNORED.contains(name)) {
                return;
            }
            CompletableFuture<String> earlier = calls.get(beanName);
            if (earlier != null && !earlier.isDone()) {
                started.put(beanName, earlier);
                results.put(beanName, CompletableFuture.completedFuture(HealthBaseline.UNRESPONSIVE));
            } else {
                CompletableFuture<String> call = evaluate(name, indicator);
                started.put(beanName, call);
                results.put(
                        beanName,
                        call.copy().completeOnTimeout(HealthBaseline.UNRESPONSIVE, TIMEOUT_MS, TimeUnit.MILLISECONDS));
            }
        }));
        calls = started;
        Map<String, String> statuses = new TreeMap<>();
        results.forEach((beanName, result) ->
                statuses.merge("health indicator '" + nameOf(beanName) + "'", result.join(), HealthBaseline::worse));
        return statuses;
    }

    private static String nameOf(String beanName) {
        return beanName.replaceFirst("Health(Indicator|Contributor)", "");
    }

    private CompletableFuture<String> evaluate(String name, Supplier<String> indicator) {
        return CompletableFuture.supplyAsync(indicator, threads).exceptionally(failure -> {
            LOG.debug("Health indicator '{}' failed", name, redaction.apply(failure));
            return "DOWN";
        });
    }
}
