package io.latchkey.server.security.authz;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.server.replica.ReservedPath;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What is read, written, locked or administered.
 *
 * @param name with {@code /} between its levels but not at its ends; empty for everything of that kind
 */
public record Resource(Kind kind, String name) {
    /** Clients know what is below these paths by other names than the paths. */
    private static final String CONFIG_ROOT = "config";

    private static final String LOCK_ROOT = "locks";
    private static final String ELECTION_ROOT = "elections";
    /** Below it, names are made up from the paths. */
    private static final String KEPT = "/latchkey/";

    /**
     * Stands for something that does not tell which keys or locks it is about. No history has such a name, so only
     * rules for all of the namespace, or for all locks, cover it.
     */
    private static final String OF_ALL = "~#";

    /** Kinds of names. */
    public enum Kind {
        /** A key of the configuration, behind its namespace. */
        CONFIG,
        LOCK,
        /**
         * An election as its candidates see it. Elections are ordinary paths of the tree, so whoever may write these
         * may do more there.
         */
        ELECTION,
        /** A path of the tree that is neither a key nor a lock. */
        PATH,
        /** The ensemble: its members, sessions and figures. It has no names. */
        SERVER;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Resource {
        name = trimmed(name);
    }

    /** All of the ensemble. */
    public static final Resource ENSEMBLE = new Resource(Kind.SERVER, "");

    public static Resource namespace(String namespace) {
        return new Resource(Kind.CONFIG, namespace);
    }

    public static Resource key(String namespace, String key) {
        return new Resource(Kind.CONFIG, namespace + "/" + key);
    }

    public static Resource lock(String name) {
        return new Resource(Kind.LOCK, name);
    }

    public static Resource election(String name) {
        return new Resource(Kind.ELECTION, name);
    }

    /** The election that has its queue at this path; null if elections lie elsewhere. */
    static @Nullable Resource electionAt(String path) {
        String name = trimmed(path);
        return isAtOrBelow(name, ELECTION_ROOT)
                ? new Resource(Kind.ELECTION, name.substring(ELECTION_ROOT.length()))
                : null;
    }

    /** The path of an election. */
    private static Resource electionPath(String name) {
        return new Resource(Kind.PATH, trimmed(ELECTION_ROOT + "/" + trimmed(name)));
    }

    /** What an election is for those who read or write its nodes; all others are the same. */
    Resource inTree() {
        return kind == Kind.ELECTION ? electionPath(name) : this;
    }

    /** What lies at a path of the tree. So a key or a lock is the same target by HTTP and by the client port. */
    public static Resource path(String path) {
        String name = trimmed(path);
        if (isAtOrBelow(name, CONFIG_ROOT)) {
            return new Resource(Kind.CONFIG, name.substring(CONFIG_ROOT.length()));
        } else if (isAtOrBelow(name, LOCK_ROOT)) {
            return new Resource(Kind.LOCK, name.substring(LOCK_ROOT.length()));
        }
        return name.startsWith(KEPT.substring(1)) ? kept(name) : new Resource(Kind.PATH, name);
    }

    private static Resource kept(String name) {
        ReservedPath claim = claim(name);
        if (claim == null) {
            return ENSEMBLE;
        }
        String below = trimmed(name.substring(claim.path().length() - 1));
        return switch (claim.judgedBy()) {
            case KEY -> ofHistory(below);
            case NAMESPACE -> {
                int slash = below.indexOf('/');
                yield slash < 0 ? namespace(below) : key(below.substring(0, slash), OF_ALL);
            }
            case LOCKS -> lock(OF_ALL);
            case SERVER -> ENSEMBLE;
        };
    }

    private static @Nullable ReservedPath claim(String name) {
        for (ReservedPath claim : ReservedPath.ALL) {
            if (claim.covers(name)) {
                return claim;
            }
        }
        return null;
    }

    /**
     * Whether the node at that path leads to no other target than its own: a key's history is one node, whatever keys
     * lie below that key.
     */
    static boolean leadsNowhere(String path) {
        ReservedPath claim = path.startsWith(KEPT) ? claim(path.substring(1)) : null;
        return claim != null
                && (claim.judgedBy() == ReservedPath.By.KEY || claim.judgedBy() == ReservedPath.By.NAMESPACE)
                && path.indexOf('/', claim.path().length() + 1) > 0;
    }

    /** @param name a namespace, the name of a key in the history, and a version, as far as they are there */
    private static Resource ofHistory(String name) {
        int slash = name.indexOf('/');
        if (slash < 0) {
            return namespace(name);
        }
        int end = name.indexOf('/', slash + 1);
        String key = HistoryKeyEncoder.keyOf(name.substring(slash + 1, end < 0 ? name.length() : end));
        return key(name.substring(0, slash), key == null ? OF_ALL : key);
    }

    /**
     * Whether the path ends with the name that its target has. Then {@link #kindOf} and {@link #nameStart} tell of the
     * target without making one.
     */
    static boolean endsWithName(String path) {
        int last = path.length() - 1;
        return last > 0 && path.charAt(0) == '/' && path.charAt(last) != '/' && !path.startsWith(KEPT);
    }

    static Kind kindOf(String path) {
        if (isAtOrBelow(path, 1, CONFIG_ROOT)) {
            return Kind.CONFIG;
        }
        return isAtOrBelow(path, 1, LOCK_ROOT) ? Kind.LOCK : Kind.PATH;
    }

    static int nameStart(Kind kind, String path) {
        return switch (kind) {
            case CONFIG -> Math.min(path.length(), CONFIG_ROOT.length() + 2);
            case LOCK -> Math.min(path.length(), LOCK_ROOT.length() + 2);
            case ELECTION, PATH, SERVER -> 1;
        };
    }

    private static boolean isAtOrBelow(String name, String above) {
        return isAtOrBelow(name, 0, above);
    }

    private static boolean isAtOrBelow(String text, int from, String above) {
        int end = from + above.length();
        return text.startsWith(above, from) && (text.length() == end || text.charAt(end) == '/');
    }

    /**
     * As people write it: {@code orders/pool.max} for a key, {@code lock:orders/17}, {@code election:scheduler}, {@code
     * path:/app}, {@code server}. For all verbs but {@link Action#LOCK}, an election is its path.
     *
     * @param verb decides what a name without a kind means: a lock if the verb is to lock, otherwise a key
     * @throws IllegalArgumentException if there is no such kind
     */
    public static Resource parse(Action verb, String text) {
        if (text.equals(Kind.SERVER.word())) {
            return ENSEMBLE;
        }
        for (Kind kind : Kind.values()) {
            if (kind != Kind.SERVER && text.startsWith(kind.word() + ":")) {
                String name = text.substring(kind.word().length() + 1);
                Resource target = kind == Kind.PATH ? path(name) : new Resource(kind, name);
                return verb == Action.LOCK ? target : target.inTree();
            }
        }
        int colon = text.indexOf(':');
        if (colon > 0 && !text.substring(0, colon).contains("/")) {
            throw new IllegalArgumentException("the resource type must be config, lock, election or path, but is '"
                    + text.substring(0, colon) + "'; a name without a type is also allowed");
        }
        return new Resource(verb == Action.LOCK ? Kind.LOCK : Kind.CONFIG, text);
    }

    private static String trimmed(String name) {
        int from = name.startsWith("/") ? 1 : 0;
        int to = name.endsWith("/") && name.length() > from ? name.length() - 1 : name.length();
        return name.substring(from, to);
    }

    @Override
    public String toString() {
        return kind == Kind.SERVER ? kind.word() : kind.word() + ":" + (kind == Kind.PATH ? "/" : "") + name;
    }
}
