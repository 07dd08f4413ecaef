package io.latchkey.server.rollout;

import io.latchkey.server.delivery.GrayTargeting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a rollout must remember about instances across leader changes and restarts, which erase the delivery status.
 * Each collection is sorted by name, and is truncated to the size of a gray release's name list.
 *
 * @param exposed the selected instances that have not exited cleanly
 * @param suspects the instances that caused the current automatic pause
 * @param waived the suspects of earlier pauses, which a user accepted by resuming
 * @param rosters by application
 */
public record Canaries(
        List<String> exposed,
        List<String> suspects,
        List<String> waived,
        Map<String, Roster> rosters,
        Coverage coverage) {
    static final Canaries NONE = new Canaries(List.of(), List.of(), List.of(), Map.of(), Coverage.NONE);

    public Canaries {
        exposed = bounded(exposed);
        suspects = bounded(suspects);
        waived = bounded(waived);
        Map<String, Roster> kept = new TreeMap<>(rosters);
        kept.keySet().retainAll(new HashSet<>(bounded(rosters.keySet())));
        // The exposed instances are bounded, and each belongs to one application as a rule.
        List<String> listed = exposed;
        kept.replaceAll((application, roster) -> roster.retaining(listed));
        rosters = Collections.unmodifiableMap(kept);
    }

    static List<String> bounded(Collection<String> names) {
        List<String> kept = new ArrayList<>();
        int characters = 0;
        for (String name : new TreeSet<>(names)) {
            characters += name.length();
            if (kept.size() == GrayTargeting.INSTANCES_MAX || characters > GrayTargeting.INSTANCE_CHARACTERS_MAX) {
                break;
            }
            kept.add(name);
        }
        return List.copyOf(kept);
    }

    private static List<String> union(Collection<String> some, Collection<String> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }

    Canaries withExposed(Collection<String> more) {
        return new Canaries(union(exposed, more), suspects, waived, rosters, coverage);
    }

    Canaries withSuspects(List<String> names) {
        return new Canaries(exposed, names, waived, rosters, coverage);
    }

    Canaries withRosters(Map<String, Roster> changed) {
        Map<String, Roster> all = new HashMap<>(rosters);
        all.putAll(changed);
        return new Canaries(exposed, suspects, waived, all, coverage);
    }

    Canaries withCoverage(Coverage next) {
        return new Canaries(exposed, suspects, waived, rosters, next);
    }

    Canaries waivingSuspects() {
        return new Canaries(exposed, List.of(), union(waived, suspects), rosters, coverage);
    }

    /** Returns a copy without the instances that have confirmed that they no longer have the values. */
    public Canaries without(Set<String> confirmed) {
        return new Canaries(
                exposed.stream().filter(name -> !confirmed.contains(name)).toList(),
                List.of(),
                List.of(),
                Map.of(),
                coverage);
    }

    /** Returns a copy that reflects arrivals and exits. */
    Canaries updatedBy(Evidence evidence) {
        Set<String> nowExposed = new HashSet<>(exposed);
        Set<String> staying = new HashSet<>();
        Map<String, Roster> nowRosters = new HashMap<>();
        for (ApplicationEvidence application : evidence.applications()) {
            if (application.required()) {
                nowRosters.put(application.name(), application.roster());
            }
            for (ProcessEvidence process : application.processes()) {
                if (process.exposed() && process.state() == ProcessEvidence.State.EXITED) {
                    nowExposed.remove(process.name());
                } else if (process.exposed()) {
                    staying.add(process.name());
                }
            }
        }
        nowExposed.addAll(staying);
        boolean same = nowExposed.size() == exposed.size() && nowExposed.containsAll(exposed);
        return same && nowRosters.equals(rosters) && evidence.coverage().equals(coverage)
                ? this
                : new Canaries(List.copyOf(nowExposed), suspects, waived, nowRosters, evidence.coverage());
    }
}
