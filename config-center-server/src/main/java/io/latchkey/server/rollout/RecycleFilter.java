package io.latchkey.server.rollout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Presents a selected worker that its pool has recycled, and the next process of that application, as one process that
 * is pending in between. Otherwise a pool that recycles its workers within a hold could never pass. Not thread-safe.
 */
final class RecycleFilter {
    /**
     * @param heirs the new workers that must be selected to continue a hold
     * @param retired the names that only recycled workers have
     */
    record Result(List<ProcessReport> processes, List<ProcessReport> heirs, Set<String> retired) {}

    private record Vacancy(ProcessReport worker, long sinceMs) {}

    private final RolloutTimeouts timeouts;

    /** The ID under which each process was last presented, by its own ID. */
    private Map<Long, Long> presented = Map.of();

    /** By presented ID. */
    private final Map<Long, Vacancy> vacancies = new TreeMap<>();

    private Set<Long> connected = Set.of();

    RecycleFilter(RolloutTimeouts timeouts) {
        this.timeouts = timeouts;
    }

    Result apply(List<ProcessReport> reports, long nowMs) {
        Map<Long, Long> ids = new HashMap<>();
        List<ProcessReport> arrivals = new ArrayList<>();
        Result result = new Result(new ArrayList<>(), new ArrayList<>(), new HashSet<>());
        for (ProcessReport each : reports) {
            Long id = presented.get(each.id());
            if (each.recycled() && !each.status().isHarm() && (id == null || each.selected())) {
                result.retired().add(each.name());
                if (id != null && connected.contains(id)) {
                    vacancies.put(id, new Vacancy(each, nowMs));
                }
                continue;
            }
            ids.put(each.id(), id == null ? each.id() : id);
            if (id == null && each.isConnected() && !each.namesake()) {
                arrivals.add(each);
            }
        }
        arrivals.sort(Comparator.comparing((ProcessReport each) -> !each.selected())
                .thenComparingLong(ProcessReport::sinceMs));
        presented = ids;
        for (Map.Entry<Long, Vacancy> each : new TreeMap<>(vacancies).entrySet()) {
            fill(each.getKey(), each.getValue(), arrivals, result, nowMs);
        }
        for (ProcessReport each : reports) {
            Long id = presented.get(each.id());
            if (id != null) {
                result.processes().add(id == each.id() ? each : each.withId(id));
            }
        }
        connected = new HashSet<>();
        for (ProcessReport each : result.processes()) {
            result.retired().remove(each.name());
            if (each.isConnected()) {
                connected.add(each.id());
            }
        }
        return result;
    }

    private void fill(long id, Vacancy vacancy, List<ProcessReport> arrivals, Result result, long nowMs) {
        ProcessReport worker = vacancy.worker();
        if (nowMs - vacancy.sinceMs() >= timeouts.lastReplacementMs()) {
            vacancies.remove(id);
            result.processes().add(worker.withId(id));
            return;
        }
        ProcessReport heir = arrivals.stream()
                .filter(each -> each.application().equals(worker.application())
                        && each.identity().equals(worker.identity())
                        && each.observable())
                .findFirst()
                .orElse(null);
        if (heir != null) {
            arrivals.remove(heir);
            if (heir.selected()) {
                vacancies.remove(id);
                presented.put(heir.id(), id);
                return;
            }
            presented.remove(heir.id());
            result.heirs().add(heir);
        }
        result.processes().add(worker.withId(id).pending());
    }
}
