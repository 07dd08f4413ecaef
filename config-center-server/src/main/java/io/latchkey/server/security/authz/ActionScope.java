package io.latchkey.server.security.authz;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a set of rules allows one action, precomputed per policy version because every request on the client port
 * consults it. For each path, it gives the same result as the rules do for its {@link Resource}. Confined to one
 * thread.
 */
final class ActionScope {
    private final NamePatterns keys;
    private final NamePatterns locks;
    private final NamePatterns paths;
    private final NamePatterns server;

    /** @param ofLocks the action required for lock queues */
    ActionScope(Action verb, Action ofLocks, List<Permission> rules) {
        keys = NamePatterns.of(verb, Resource.ResourceType.CONFIG, rules);
        locks = NamePatterns.of(ofLocks, Resource.ResourceType.LOCK, rules);
        paths = NamePatterns.of(verb, Resource.ResourceType.PATH, rules);
        server = NamePatterns.of(verb, Resource.ResourceType.SERVER, rules);
    }

    /** Returns {@link Visibility#WAY} if the action is allowed only under the path. */
    Visibility of(String path) {
        if (Resource.endsWithName(path)) {
            Resource.ResourceType kind = Resource.kindOf(path);
            return part(kind).of(path, Resource.nameStart(kind, path));
        }
        Resource target = Resource.path(path);
        return part(target.kind()).of(target.name(), 0);
    }

    private NamePatterns part(Resource.ResourceType kind) {
        return switch (kind) {
            case CONFIG -> keys;
            case LOCK -> locks;
            case ELECTION, PATH -> paths;
            case SERVER -> server;
        };
    }

    /** Returns whether the action is allowed for anything that {@code /latchkey} describes. */
    boolean hasNames() {
        return !server.isNothing() || !keys.isNothing() || !locks.isNothing();
    }

    boolean hasPaths() {
        return !paths.isNothing();
    }

    /**
     * The names of one resource type for which rules allow one action. Confined to one thread, except for {@link
     * #ALL}.
     */
    private static final class NamePatterns {
        static final NamePatterns ALL = new NamePatterns(new NamePattern[] {new NamePattern("")});

        private final NamePattern[] names;
        /**
         * The most recently matched pattern, because most clients stay in one subtree. Never set if there is only
         * one pattern.
         */
        private @Nullable NamePattern lastMatch;

        private NamePatterns(NamePattern[] names) {
            this.names = names;
        }

        static NamePatterns of(Action verb, Resource.ResourceType kind, List<Permission> rules) {
            NamePattern[] names = rules.stream()
                    .flatMap(rule -> rule.parts().stream())
                    .filter(rule -> rule.appliesTo(verb, kind))
                    .map(Permission::names)
                    .toArray(NamePattern[]::new);
            return Stream.of(names).anyMatch(NamePattern::coversAll) ? ALL : new NamePatterns(names);
        }

        /** @param from the index at which the name starts; it extends to the end of the text */
        Visibility of(String text, int from) {
            NamePattern before = lastMatch;
            if (before != null && before.covers(text, from)) {
                return Visibility.ALL;
            }
            Visibility visibility = Visibility.NOTHING;
            for (NamePattern name : names) {
                if (name.covers(text, from)) {
                    remember(name);
                    return Visibility.ALL;
                } else if (name.reachesBelow(text, from)) {
                    visibility = Visibility.WAY;
                }
            }
            return visibility;
        }

        boolean isNothing() {
            return names.length == 0;
        }

        private void remember(NamePattern name) {
            if (names.length > 1) {
                lastMatch = name;
            }
        }
    }
}
