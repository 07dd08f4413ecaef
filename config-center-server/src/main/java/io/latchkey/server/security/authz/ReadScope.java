package io.latchkey.server.security.authz;

import io.latchkey.server.security.authz.Permission.NamePattern;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What somebody may read, worked out once for one version of the rights, because each read asks. It says of each path
 * what the rules say of its {@link Resource}. Belongs to one thread, but for {@link #ALL}.
 */
public final class ReadScope {
    /** Everything there is, but for what no client may read. */
    public static final ReadScope ALL = new ReadScope(List.of());

    private final VerbScope allowed;
    /** The last path that was asked about. A request asks several times about the same one. */
    private @Nullable String lastPath;

    private Sight lastSight = Sight.NOTHING;

    ReadScope(List<Permission> rules) {
        allowed = new VerbScope(Action.READ, Action.READ, rules);
    }

    /** How much may be seen of the node at that path, whether there is one or not. */
    @SuppressWarnings("ReferenceEquality") // whether it is the same text is worth no look at it
    public Sight of(String path) {
        if (this == ALL) {
            return AccessStore.isSecret(path) ? Sight.NOTHING : Sight.ALL; // which threads share
        }
        if (path != lastPath) {
            lastSight = judged(path);
            lastPath = path;
        }
        return lastSight;
    }

    private Sight judged(String path) {
        Sight sight = AccessStore.isSecret(path) ? Sight.NOTHING : allowed.of(path);
        if (sight == Sight.NOTHING && isAboveAll(path)) {
            boolean leadsOn = allowed.hasNames() || (path.length() <= 1 && allowed.hasPaths());
            return leadsOn ? Sight.WAY : Sight.NOTHING;
        }
        return sight == Sight.WAY && Resource.leadsNowhere(path) ? Sight.NOTHING : sight;
    }

    /** Whether keys, locks and other things lie below that path together. */
    static boolean isAboveAll(String path) {
        return path.length() <= 1 || path.equals("/latchkey");
    }

    /** How much somebody may see of what lies at a path of the tree. */
    public enum Sight {
        /** Nothing, not even whether it exists. */
        NOTHING,
        /** Only that it is there, as a folder on the way to something below it. */
        WAY,
        /** All of it. */
        ALL
    }

    /**
     * Where some rules allow one verb, worked out once for one version of the rights, because each request of the
     * client port asks. It says of each path what the rules say of its {@link Resource}. Belongs to one thread.
     */
    static final class VerbScope {
        private final NamePatterns keys;
        private final NamePatterns locks;
        private final NamePatterns paths;
        private final NamePatterns server;

        /** @param ofLocks the verb that it takes for the queues of locks */
        VerbScope(Action verb, Action ofLocks, List<Permission> rules) {
            keys = NamePatterns.of(verb, Resource.Kind.CONFIG, rules);
            locks = NamePatterns.of(ofLocks, Resource.Kind.LOCK, rules);
            paths = NamePatterns.of(verb, Resource.Kind.PATH, rules);
            server = NamePatterns.of(verb, Resource.Kind.SERVER, rules);
        }

        /** {@link Sight#WAY} if the verb is allowed only for something below that path. */
        Sight of(String path) {
            if (Resource.endsWithName(path)) {
                Resource.Kind kind = Resource.kindOf(path);
                return part(kind).of(path, Resource.nameStart(kind, path));
            }
            Resource target = Resource.path(path);
            return part(target.kind()).of(target.name(), 0);
        }

        private NamePatterns part(Resource.Kind kind) {
            return switch (kind) {
                case CONFIG -> keys;
                case LOCK -> locks;
                case ELECTION, PATH -> paths;
                case SERVER -> server;
            };
        }

        /** Whether it is allowed for anything that {@code /latchkey} tells of. */
        boolean hasNames() {
            return !server.isNothing() || !keys.isNothing() || !locks.isNothing();
        }

        boolean hasPaths() {
            return !paths.isNothing();
        }

        /**
         * The names of one kind of target for which rules allow one verb. Belongs to one thread, but for {@link #ALL}.
         */
        private static final class NamePatterns {
            static final NamePatterns ALL = new NamePatterns(new NamePattern[] {new NamePattern("")});

            private final NamePattern[] names;
            /**
             * The one that covered the name before, since most clients stay in one place. Never set where there is one.
             */
            private @Nullable NamePattern latest;

            private NamePatterns(NamePattern[] names) {
                this.names = names;
            }

            static NamePatterns of(Action verb, Resource.Kind kind, List<Permission> rules) {
                NamePattern[] names = rules.stream()
                        .flatMap(rule -> rule.parts().stream())
                        .filter(rule -> rule.isFor(verb, kind))
                        .map(Permission::names)
                        .toArray(NamePattern[]::new);
                return Stream.of(names).anyMatch(NamePattern::coversAll) ? ALL : new NamePatterns(names);
            }

            /** @param from where the name begins in the text, which ends with it */
            Sight of(String text, int from) {
                NamePattern before = latest;
                if (before != null && before.covers(text, from)) {
                    return Sight.ALL;
                }
                Sight sight = Sight.NOTHING;
                for (NamePattern name : names) {
                    if (name.covers(text, from)) {
                        remember(name);
                        return Sight.ALL;
                    } else if (name.reachesBelow(text, from)) {
                        sight = Sight.WAY;
                    }
                }
                return sight;
            }

            boolean isNothing() {
                return names.length == 0;
            }

            private void remember(NamePattern name) {
                if (names.length > 1) {
                    latest = name;
                }
            }
        }
    }
}
