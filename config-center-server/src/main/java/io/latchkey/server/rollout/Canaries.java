package io.latchkey.server.rollout;

import io.latchkey.server.delivery.GrayTargeting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a rollout must remember about instances across leader changes and restarts, which erase the delivery status.
 * Each list holds sorted names, and is truncated to the size of a gray release's name list.
 *
 * @param exposed the selected instances that have neither exited cleanly nor crashed
 * @param crashed the selected instances that crashed and have not returned
 * @param suspects the instances that caused the current automatic pause
 * @param waived the suspects of earlier pauses, which a user accepted by resuming
 */
record Canaries(List<String> exposed, List<String> crashed, List<String> suspects, List<String> waived) {
    static final Canaries NONE = new Canaries(List.of(), List.of(), List.of(), List.of());

    Canaries {
        exposed = bounded(exposed);
        crashed = bounded(crashed);
        suspects = bounded(suspects);
        waived = bounded(waived);
    }

    private static List<String> bounded(Collection<String> names) {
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
        return Stream.concat(some.stream(), others.stream()).distinct().sorted().toList();
    }

    /** Returns the instances that have, or may have, the values. */
    List<String> mayHaveValue() {
        return union(exposed, crashed);
    }

    Canaries withExposed(Collection<String> more) {
        return new Canaries(union(exposed, more), crashed, suspects, waived);
    }

    Canaries withSuspects(List<String> names) {
        return new Canaries(exposed, crashed, names, waived);
    }

    Canaries waivingSuspects() {
        return new Canaries(exposed, crashed, List.of(), union(waived, suspects));
    }

    /** Returns a copy without the instances that have confirmed the end of the rollout. */
    Canaries without(Set<String> confirmed) {
        return new Canaries(
                exposed.stream().filter(name -> !confirmed.contains(name)).toList(),
                crashed.stream().filter(name -> !confirmed.contains(name)).toList(),
                List.of(),
                List.of());
    }

    /** Returns a copy that reflects arrivals, exits and crashes. */
    Canaries updatedBy(List<Evidence.Instance> instances) {
        Set<String> nowExposed = new HashSet<>(exposed);
        Set<String> nowCrashed = new HashSet<>(crashed);
        for (Evidence.Instance each : instances) {
            if (each.report().selected() && each.presence() == Evidence.Presence.CONNECTED) {
                nowExposed.add(each.name());
                nowCrashed.remove(each.name());
            } else if (each.presence() == Evidence.Presence.CRASHED) {
                if (nowExposed.remove(each.name())) {
                    nowCrashed.add(each.name());
                }
            } else if (each.presence() == Evidence.Presence.LEFT) {
                nowExposed.remove(each.name());
            }
        }
        return new Canaries(List.copyOf(nowExposed), List.copyOf(nowCrashed), suspects, waived);
    }
}
