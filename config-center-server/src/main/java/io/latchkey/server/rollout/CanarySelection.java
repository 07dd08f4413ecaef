package io.latchkey.server.rollout;

import io.latchkey.server.delivery.GrayTargeting;
import io.latchkey.server.delivery.GrayTargeting.Share;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the next audience of a rollout's gray release. Not thread-safe. */
final class CanarySelection {
    static final GrayTargeting EVERY_INSTANCE = new GrayTargeting(Map.of(), List.of(), GrayTargeting.ALL);

    private final long seed;
    private final Set<String> names;
    private final Map<String, String> identities;
    private final Map<String, Share> shares;

    /** The percentage of all instances that are selected by hash, as in the last step or by an earlier release. */
    private int percent;

    private int characters;
    private final Set<String> added = new LinkedHashSet<>();

    /** @param seed varies the choice between rollouts */
    CanarySelection(GrayTargeting current, int seed) {
        // The first numbers of Random are nearly the same for consecutive seeds.
        this.seed = new SplittableRandom(seed).nextLong();
        names = new HashSet<>(current.instances());
        identities = new HashMap<>(current.identities());
        shares = new HashMap<>(current.applications());
        percent = names.isEmpty() ? current.percent() : 0;
        characters = names.stream().mapToInt(String::length).sum();
    }

    GrayTargeting audience() {
        return new GrayTargeting(
                Map.of(), List.of(), names, names.isEmpty() ? percent : GrayTargeting.ALL, identities, shares);
    }

    /** Returns whether a connected process is known to be selected. The result of a new hash rule is not known yet. */
    boolean includes(ProcessEvidence process) {
        return process.isConnected()
                && (process.report().selected() || percent == GrayTargeting.ALL || added.contains(process.name()));
    }

    boolean usesHash() {
        return (percent > 0 && percent < GrayTargeting.ALL)
                || shares.values().stream().anyMatch(share -> share.except().isEmpty());
    }

    /** Returns the instances that were added by name. */
    List<String> added() {
        return List.copyOf(added);
    }

    /**
     * Returns whether an application must wait for the canaries of larger ones, because its only instance would take all
     * of it down.
     */
    static boolean goesLast(ApplicationEvidence application, Evidence evidence) {
        return application.instances().size() == 1
                && evidence.required().stream()
                        .anyMatch(other -> other.instances().size() > 1);
    }

    /** Selects the canaries of a step, and drops the instances of earlier steps that have gone. */
    void startStep(RolloutStep step, Evidence evidence) {
        Set<String> connected = new HashSet<>();
        evidence.applications().forEach(application -> connected.addAll(application.instances()));
        names.removeIf(name -> step.equals(RolloutStep.ALL) || !connected.contains(name));
        identities.keySet().retainAll(names);
        characters = names.stream().mapToInt(String::length).sum();
        if (step.equals(RolloutStep.ALL)) {
            shares.clear();
            percent = GrayTargeting.ALL;
            return;
        } else if (percent > 0) {
            percent = Math.max(percent, percentage(step.target(connected.size()), connected.size()));
            return;
        }
        List<ApplicationEvidence> applications = evidence.applications().stream()
                .filter(each -> !each.excluded() && !each.instances().isEmpty())
                // The list of names is limited, and small applications need it most.
                .sorted(Comparator.comparing((ApplicationEvidence each) -> !each.required())
                        .thenComparingInt(each -> each.instances().size()))
                .toList();
        Map<String, Integer> targets = StepSizes.targets(
                step,
                applications.stream()
                        .map(each -> new StepSizes.Application(
                                each.name(), each.instances().size(), each.size() > 0, selected(each)))
                        .toList());
        for (ApplicationEvidence each : applications) {
            if (!each.required() || !goesLast(each, evidence)) {
                grow(each, targets.getOrDefault(each.name(), 0));
            }
        }
    }

    /** Returns how many connected instances of the application are selected. */
    static int selected(ApplicationEvidence application) {
        return (int) application.processes().stream()
                .filter(each -> each.isConnected() && each.report().selected())
                .map(ProcessEvidence::name)
                .distinct()
                .count();
    }

    private static int percentage(int part, int whole) {
        return (int) Math.ceil(100.0 * part / Math.max(1, whole));
    }

    /** Raises the number of an application's canaries to the target. Too many names are replaced by a hash. */
    void grow(ApplicationEvidence application, int target) {
        List<ProcessEvidence> candidates = candidates(application);
        List<ProcessEvidence> chosen =
                candidates.subList(0, Math.clamp(target - selected(application), 0, candidates.size()));
        // Half of the list remains free for replacements and for applications that arrive later.
        boolean fits = 2 * (names.size() + chosen.size()) <= GrayTargeting.INSTANCES_MAX
                && 2
                                * (characters
                                        + chosen.stream()
                                                .mapToInt(each -> each.name().length())
                                                .sum())
                        <= GrayTargeting.INSTANCE_CHARACTERS_MAX;
        Share share = shares.get(application.name());
        if ((fits || chosen.size() <= 1) && share == null) {
            chosen.forEach(each -> add(each.report()));
        } else if (!chosen.isEmpty()) {
            // The hash also selects instances that are already listed, so it counts only the others.
            List<String> all = application.instances();
            int listed = (int) all.stream().filter(names::contains).count();
            int needed = Math.min(GrayTargeting.ALL, percentage(target - listed, all.size() - listed));
            shares.put(application.name(), new Share(Math.max(needed, share == null ? 0 : share.percent()), Set.of()));
        }
    }

    /** Returns one process of each instance that can be selected: observable ones first, then workers, then newcomers. */
    List<ProcessEvidence> candidates(ApplicationEvidence application) {
        Set<String> withWorkers = Set.copyOf(InstanceNames.of(application.processesThat(
                each -> each.isConnected() && !each.report().parent())));
        Set<String> seen = new HashSet<>();
        List<ProcessEvidence> candidates = new ArrayList<>(application.processesThat(each -> percent == 0
                && each.isCandidate()
                && !names.contains(each.name())
                && hasRoomFor(each.name())
                && seen.add(each.name())));
        Collections.shuffle(candidates, new Random(seed));
        candidates.sort(
                Comparator.comparing((ProcessEvidence each) -> !each.report().observable())
                        .thenComparing(each -> !withWorkers.contains(each.name()))
                        .thenComparing(each -> !each.newcomer()));
        return candidates;
    }

    private boolean hasRoomFor(String name) {
        return names.size() < GrayTargeting.INSTANCES_MAX
                && characters + name.length() <= GrayTargeting.INSTANCE_CHARACTERS_MAX;
    }

    void add(ProcessReport process) {
        if (hasRoomFor(process.name()) && names.add(process.name())) {
            characters += process.name().length();
            added.add(process.name());
            if (!process.identity().isEmpty()) {
                identities.put(process.name(), process.identity());
            }
        }
    }

    /**
     * Selects the next process of the application that starts under a new name. A canary that must be restarted may return
     * under any name, and has to find the values when it starts.
     */
    void invite(ApplicationEvidence application) {
        Set<String> known =
                application.processes().stream().map(ProcessEvidence::name).collect(Collectors.toSet());
        int stored = shares.values().stream()
                .flatMap(share -> share.except().stream())
                .mapToInt(String::length)
                .sum();
        boolean fits = stored + known.stream().mapToInt(String::length).sum() <= GrayTargeting.INSTANCE_CHARACTERS_MAX;
        if (percent == 0 && fits && !known.isEmpty()) {
            shares.putIfAbsent(application.name(), new Share(GrayTargeting.ALL, known));
        }
    }

    boolean isInvited(ApplicationEvidence application) {
        Share share = shares.get(application.name());
        return share != null && !share.except().isEmpty();
    }

    /** Returns the processes that have accepted an invitation. */
    List<ProcessReport> guests(String application, Evidence evidence) {
        Share share = shares.get(application);
        if (share == null || share.except().isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        evidence.applications().stream()
                                .flatMap(each -> each.processesThat(ProcessEvidence::exposed).stream())
                                .map(ProcessEvidence::report),
                        evidence.starting().stream().map(StartupFilter.Starting::report))
                .filter(each -> each.application().equals(application)
                        && !share.except().contains(each.name())
                        && !names.contains(each.name()))
                .toList();
    }

    void withdrawInvitation(ApplicationEvidence application) {
        if (isInvited(application)) {
            shares.remove(application.name());
        }
    }
}
