package io.latchkey.server.security.authz;

import java.util.List;

/**
 * Allows one verb on some targets. Who may take a lock or take part in an election may also see who else does:
 * Curator's locks need to know who stands before them.
 *
 * @param scope covers the target of that name and all levels below it; with {@code *} at its end all names that begin
 *     so
 */
public record Permission(Action verb, Resource scope) {
    /**
     * Reads a rule as people write it: a verb, a space, and a target as {@link Resource#parse} has it. A verb alone is
     * for all targets that it is usual for: keys to read and to write, locks to lock, the ensemble to administer.
     *
     * @throws IllegalArgumentException if it is none; the message says why
     */
    public static Permission parse(String text) {
        String[] words = text.strip().split("\\s+", 2);
        Action verb = Action.parse(words[0]);
        if (words.length == 1) {
            return new Permission(verb, verb == Action.ADMINISTER ? Resource.ENSEMBLE : Resource.parse(verb, ""));
        }
        return new Permission(verb, Resource.parse(verb, words[1]));
    }

    boolean covers(Action wanted, Resource target) {
        if (isFor(wanted, target.kind())) {
            return names().covers(target.name(), 0);
        } else if (isToQueue()) {
            return reading().covers(wanted, target);
        }
        // who may write an election's nodes may take part in it
        return wanted == Action.LOCK
                && target.kind() == Resource.Kind.ELECTION
                && covers(Action.WRITE, target.inTree());
    }

    /** Whether it lets somebody take part in elections, which servers of earlier releases do not know. */
    boolean isForCandidates() {
        return scope.kind() == Resource.Kind.ELECTION;
    }

    /** Whether it lets somebody stand in queues, of locks or of candidates. */
    private boolean isToQueue() {
        return isForCandidates() || (verb == Action.LOCK && scope.kind() == Resource.Kind.LOCK);
    }

    /** That those in a queue may see the others. */
    private Permission reading() {
        return new Permission(Action.READ, scope.inTree());
    }

    /** The same in rules that allow one verb on one kind of target each. */
    public List<Permission> parts() {
        return isToQueue() ? List.of(this, reading()) : List.of(this);
    }

    /** Whether the rule says anything of that verb and that kind of target. */
    boolean isFor(Action wanted, Resource.Kind kind) {
        return verb == wanted && scope.kind() == kind;
    }

    NamePattern names() {
        return new NamePattern(scope.name());
    }

    /** Whether the rule allows this for something below the target. Then people may see that something is there. */
    boolean reachesBelow(Action wanted, Resource target) {
        if (isToQueue() && wanted == Action.READ) {
            return reading().reachesBelow(wanted, target);
        }
        return isFor(wanted, target.kind()) && names().reachesBelow(target.name(), 0);
    }

    @Override
    public String toString() {
        return verb.word() + " " + scope;
    }

    /**
     * Which names a {@link Permission} is for: one and all levels below it, or with {@code *} at its end all that begin so.
     * Makes no objects when it looks at a name, since each read asks.
     */
    static final class NamePattern {
        private static final String ANY_REST = "*";

        private final String beginning;
        /** Whether anything may follow, and not only a further level. */
        private final boolean open;

        NamePattern(String text) {
            open = text.isEmpty() || text.endsWith(ANY_REST);
            beginning = text.endsWith(ANY_REST) ? text.substring(0, text.length() - 1) : text;
        }

        boolean coversAll() {
            return beginning.isEmpty();
        }

        /** @param from where the name begins in the text, which ends with it */
        boolean covers(String text, int from) {
            int end = from + beginning.length();
            return text.startsWith(beginning, from) && (open || text.length() == end || text.charAt(end) == '/');
        }

        /** Whether there are names below this one that are covered. */
        boolean reachesBelow(String text, int from) {
            int length = text.length() - from;
            return length == 0
                    || (beginning.length() > length
                            && beginning.charAt(length) == '/'
                            && beginning.regionMatches(0, text, from, length));
        }
    }
}
