package io.latchkey.server.security.authz;

import java.util.List;

/**
 * Allows one action on a set of resources. Permission to acquire a lock or join an election implies permission to see
 * the other participants, because Curator's locks must find their predecessor.
 *
 * @param scope covers the named resource and everything under it; a trailing {@code *} matches any name with that
 *     prefix
 */
public record Permission(Action verb, Resource scope) {
    /**
     * Parses a rule: an action, a space, and a resource in the syntax of {@link Resource#parse}. An action without a
     * resource applies to all resources of its usual type: keys for read and write, locks for lock, and the cluster for
     * administer and backup.
     *
     * @throws IllegalArgumentException if the rule is malformed; the message gives the reason
     */
    public static Permission parse(String text) {
        String[] words = text.strip().split("\\s+", 2);
        Action verb = Action.parse(words[0]);
        if (verb == Action.BACKUP) {
            if (words.length > 1 && !Resource.parse(verb, words[1]).equals(Resource.ENSEMBLE)) {
                throw new IllegalArgumentException(
                        "a backup contains all data, so the rule must be 'backup server', but is '" + text + "'");
            }
            return new Permission(verb, Resource.ENSEMBLE);
        } else if (words.length == 1) {
            return new Permission(verb, verb == Action.ADMINISTER ? Resource.ENSEMBLE : Resource.parse(verb, ""));
        }
        return new Permission(verb, Resource.parse(verb, words[1]));
    }

    boolean covers(Action wanted, Resource target) {
        if (appliesTo(wanted, target.kind())) {
            return names().covers(target.name(), 0);
        } else if (allowsQueueing()) {
            return impliedReadRule().covers(wanted, target);
        }
        // Permission to write an election's znodes implies permission to join it.
        return wanted == Action.LOCK
                && target.kind() == Resource.ResourceType.ELECTION
                && covers(Action.WRITE, target.asPathResource());
    }

    /** Returns whether the rule allows joining elections. */
    boolean isElectionRule() {
        return scope.kind() == Resource.ResourceType.ELECTION;
    }

    /** Returns whether the rule allows joining lock or election queues. */
    private boolean allowsQueueing() {
        return isElectionRule() || (verb == Action.LOCK && scope.kind() == Resource.ResourceType.LOCK);
    }

    /** Returns the implied rule that lets queue members see each other. */
    private Permission impliedReadRule() {
        return new Permission(Action.READ, scope.asPathResource());
    }

    /** Splits the rule into rules with one action and one resource type each. */
    public List<Permission> parts() {
        return allowsQueueing() ? List.of(this, impliedReadRule()) : List.of(this);
    }

    /** Returns whether the rule applies to the action and resource type. */
    boolean appliesTo(Action wanted, Resource.ResourceType kind) {
        return verb == wanted && scope.kind() == kind;
    }

    NamePattern names() {
        return new NamePattern(scope.name());
    }

    /**
     * Returns whether the rule allows the action on something under the target, which makes the target's existence
     * visible.
     */
    boolean reachesBelow(Action wanted, Resource target) {
        if (allowsQueueing() && wanted == Action.READ) {
            return impliedReadRule().reachesBelow(wanted, target);
        }
        return appliesTo(wanted, target.kind()) && names().reachesBelow(target.name(), 0);
    }

    @Override
    public String toString() {
        return verb.externalName() + " " + scope;
    }
}
