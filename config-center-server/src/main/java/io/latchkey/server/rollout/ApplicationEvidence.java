package io.latchkey.server.rollout;

import java.util.List;
import java.util.function.Predicate;

/**
 * What the leader has observed of one application during the current step.
 *
 * @param name empty for the instances that name no application
 * @param processes sorted by name; includes those that have ended recently
 * @param required whether a step needs evidence from it
 * @param excluded whether the plan leaves it out, so that its instances are not canaries
 * @param generations how many times in succession its canaries were interrupted. A deployment replaces each process once,
 *     whereas a harmful value also stops the successors
 * @param exited the names of the canaries that have exited, the latest first, once for each generation
 * @param othersExited whether a process that was not exposed has exited
 * @param quietMs the time since a canary or the last process exited, or since the leader first saw the application
 * @param holdKept whether a canary has used the values since the hold started
 * @param awaitsSuccessor whether the last hold continues after a clean exit, but cannot pass until another process starts
 */
record ApplicationEvidence(
        String name,
        List<ProcessEvidence> processes,
        boolean required,
        boolean excluded,
        Roster roster,
        int generations,
        List<String> exited,
        boolean othersExited,
        long quietMs,
        boolean holdKept,
        boolean awaitsSuccessor) {
    List<ProcessEvidence> processesThat(Predicate<ProcessEvidence> test) {
        return processes.stream().filter(test).toList();
    }

    boolean any(Predicate<ProcessEvidence> test) {
        for (ProcessEvidence each : processes) {
            if (test.test(each)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of observable processes that have not ended. */
    int size() {
        int size = 0;
        for (ProcessEvidence each : processes) {
            size += each.report().observable() && each.state().isRunning() ? 1 : 0;
        }
        return size;
    }

    /** Returns the names of the connected instances. */
    List<String> instances() {
        return processes.stream()
                .filter(ProcessEvidence::isConnected)
                .map(ProcessEvidence::name)
                .distinct()
                .toList();
    }

    int vacancies() {
        return roster.vacancies(size());
    }

    String describe() {
        return name.isEmpty() ? "the instances without an application name" : "application " + name;
    }
}
