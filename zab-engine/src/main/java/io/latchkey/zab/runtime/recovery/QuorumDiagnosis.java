package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.Message.Notification;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Vote;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Explains why a server has no leader. It only informs operators, and never affects the protocol. */
public final class QuorumDiagnosis {
    private static final String BACK_UP = "'latchkey backup FILE --without-leader'";
    private static final String RESTORE = "start all servers with empty data directories and bootstrap.backupFile";

    private final QuorumConfig members;
    private final Map<Integer, Notification> reports;
    private final boolean hasData;

    /**
     * @param reports the last notification of each connected server, and that of this server
     * @param hasData whether this server has a history, without which it does not know the voters' disk labels
     */
    public QuorumDiagnosis(QuorumConfig members, Map<Integer, Notification> reports, boolean hasData) {
        this.members = members;
        this.reports = new TreeMap<>(reports);
        this.hasData = hasData;
    }

    /** Returns whether no election can succeed, even if all unreachable servers return with their data. */
    public boolean isQuorumLost() {
        return reports.values().stream().anyMatch(QuorumDiagnosis::hasPast)
                && reports.values().stream().allMatch(report -> report.role() == Role.LOOKING)
                && !members.isQuorum(voter -> !hasLostVote(voter));
    }

    /** Returns the cause and the remedy. */
    public String message() {
        List<Integer> unreachable =
                members.ids().stream().filter(id -> !reports.containsKey(id)).toList();
        if (isQuorumLost()) {
            return lostQuorum(unreachable);
        }
        List<Integer> restoring = reporting(RestoreOffer::isOffer);
        boolean isNew = reports.values().stream().noneMatch(QuorumDiagnosis::hasPast);
        if (isNew && !restoring.isEmpty()) {
            return "the data directory is empty, and bootstrap.backupFile is set only on " + names(restoring)
                    + "; set it on all servers or on none";
        }
        String missing = unreachable.isEmpty() ? "" : "No response from " + names(unreachable) + ". ";
        if (!hasData) {
            return "the data directory is empty. " + missing + "A new cluster starts once all its servers are running."
                    + " An existing cluster admits this server once it has a leader";
        }
        return "this server has no leader and is not serving clients. " + missing + "Service resumes once a quorum of "
                + names(members.ids()) + " is connected and has its data. If a majority of the disks is lost, keep this"
                + " server's disk and back it up with " + BACK_UP;
    }

    private String lostQuorum(List<Integer> unreachable) {
        List<Integer> lost = members.ids().stream()
                .filter(id -> hasLostVote(members.member(id)))
                .toList();
        List<Integer> survivors = reporting(QuorumDiagnosis::hasPast).stream()
                .filter(id -> !lost.contains(id))
                .toList();
        String cause = "quorum lost: the data of " + names(lost)
                + " is lost, so no leader can be elected, and waiting does not help. "
                + (unreachable.isEmpty()
                        ? ""
                        : "No response from " + names(unreachable) + ", which may have newer data. ");
        if (survivors.isEmpty()) {
            return cause + "No connected server has a usable copy. To restore a backup, " + RESTORE;
        }
        int newest = reports.values().stream()
                .map(Notification::vote)
                .filter(vote -> survivors.contains(vote.server()))
                .max(Comparator.naturalOrder())
                .map(Vote::server)
                .orElse(survivors.get(0));
        return cause + "Keep the disk of server " + newest + ", which has the "
                + (survivors.size() == 1 ? "only" : "newest") + (unreachable.isEmpty() ? "" : " reachable")
                + " copy. Reattach the original disks if they exist. Otherwise back up server " + newest + "; use "
                + BACK_UP + ". Then " + RESTORE;
    }

    private boolean hasLostVote(@Nullable Member member) {
        Notification report = member == null ? null : reports.get(member.id());
        if (member == null
                || report == null
                || !member.isVoter()
                || report.vote().server() == member.id()) {
            return false;
        }
        // A quarantined disk reports epoch 1.
        return hasData ? report.disk() != member.disk() : report.disk() != 0 && report.acceptedEpoch() <= 1;
    }

    /** Returns whether the sender has been part of a cluster. */
    static boolean hasPast(Notification report) {
        return !RestoreOffer.isOffer(report) && report.acceptedEpoch() > 0;
    }

    /** Returns the servers whose reports match. */
    List<Integer> reporting(Predicate<Notification> condition) {
        return reports.entrySet().stream()
                .filter(report -> condition.test(report.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    static String names(List<Integer> ids) {
        return ids.size() == 1 ? "server " + ids.get(0) : "servers " + ids;
    }
}
