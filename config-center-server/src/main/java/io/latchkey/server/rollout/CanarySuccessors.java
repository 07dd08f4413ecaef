package io.latchkey.server.rollout;

import io.latchkey.server.delivery.GrayTargeting;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Token;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the canaries that have returned under their name, but with another user or token. */
final class CanarySuccessors {
    private CanarySuccessors() {}

    static List<ProcessReport> find(Observation seen, GrayTargeting audience) {
        Evidence evidence = seen.evidence();
        if (evidence.namesakes().isEmpty() || !evidence.settled()) {
            return List.of();
        }
        Set<String> occupied = new HashSet<>();
        Set<String> quietApplications = new HashSet<>();
        evidence.starting().forEach(each -> occupied.add(each.report().name()));
        for (ApplicationEvidence application : evidence.applications()) {
            application.processesThat(each -> each.state().isRunning()).forEach(each -> occupied.add(each.name()));
            // A canary that restarts with its own credential takes precedence.
            if (application.roster().hasCanary()
                    && application.quietMs() >= seen.timeouts().graceMs()) {
                quietApplications.add(application.name());
            }
        }
        AccessPolicy policy = AccessStore.read(seen.round().tree());
        return evidence.namesakes().stream()
                .filter(each -> quietApplications.contains(each.application()) && !occupied.contains(each.instance()))
                .filter(each -> {
                    String owner = audience.identities().get(each.instance());
                    return owner != null
                            && !each.identity().isEmpty()
                            && replaces(policy, Identity.parse(each.identity()), Identity.parse(owner));
                })
                .toList();
    }

    /** Instances choose their own names, so an unrelated identity must not displace a canary that can still return. */
    private static boolean replaces(AccessPolicy policy, Identity successor, Identity owner) {
        return !policy.isKnown(owner)
                || Set.copyOf(policy.rolesOf(owner)).equals(Set.copyOf(policy.rolesOf(successor)))
                || (tokenName(policy, owner).equals(tokenName(policy, successor))
                        && policy.accountablePerson(owner).equals(policy.accountablePerson(successor)));
    }

    private static String tokenName(AccessPolicy policy, Identity identity) {
        Token token = identity.kind() == Identity.IdentityType.TOKEN ? policy.token(identity.name()) : null;
        return token == null ? "" : token.name();
    }
}
