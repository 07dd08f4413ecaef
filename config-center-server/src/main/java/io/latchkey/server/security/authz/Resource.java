package io.latchkey.server.security.authz;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.server.replica.ReservedPath;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A resource that is read, written, locked or administered.
 *
 * @param name levels separated by {@code /}, without a leading or trailing slash; empty for all resources of the type
 */
public record Resource(ResourceType kind, String name) {
    /** Clients refer to the contents of these paths by name rather than by path. */
    private static final String CONFIG_ROOT = "config";

    private static final String LOCK_ROOT = "locks";
    private static final String ELECTION_ROOT = "elections";
    /** The subtree in which resource names are derived from paths. */
    private static final String INTERNAL_ROOT = "/latchkey/";

    /**
     * Stands for data that does not reveal which keys or locks it concerns. No history has this name, so only rules for
     * the whole namespace or for all locks cover it.
     */
    public static final String OF_ALL = "~#";

    /** The resource type. */
    public enum ResourceType {
        /** A configuration key, prefixed with its namespace. */
        CONFIG,
        LOCK,
        /**
         * An election as seen by its candidates. Elections are ordinary paths, so write permission on the path allows
         * more.
         */
        ELECTION,
        /** A path that is neither a key nor a lock. */
        PATH,
        /** The cluster: its members, sessions and metrics. This type has no names. */
        SERVER;

        String externalName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Resource {
        name = trimmed(name);
    }

    /** The whole cluster. */
    public static final Resource ENSEMBLE = new Resource(ResourceType.SERVER, "");

    public static Resource namespace(String namespace) {
        return new Resource(ResourceType.CONFIG, namespace);
    }

    public static Resource key(String namespace, String key) {
        return new Resource(ResourceType.CONFIG, namespace + "/" + key);
    }

    public static Resource lock(String name) {
        return new Resource(ResourceType.LOCK, name);
    }

    public static Resource election(String name) {
        return new Resource(ResourceType.ELECTION, name);
    }

    /** Returns the election whose queue is at this path, or null if the path is outside the election root. */
    static @Nullable Resource electionAt(String path) {
        String name = trimmed(path);
        return isAtOrBelow(name, ELECTION_ROOT)
                ? new Resource(ResourceType.ELECTION, name.substring(ELECTION_ROOT.length()))
                : null;
    }

    /** Returns the path resource of an election. */
    private static Resource electionPath(String name) {
        return new Resource(ResourceType.PATH, trimmed(ELECTION_ROOT + "/" + trimmed(name)));
    }

    /**
     * Returns an election's path resource, which applies to reads and writes of its znodes. Other resources are
     * unchanged.
     */
    Resource asPathResource() {
        return kind == ResourceType.ELECTION ? electionPath(name) : this;
    }

    /** Returns the resource at a path, so that a key or lock is the same resource over HTTP and on the client port. */
    public static Resource path(String path) {
        String name = trimmed(path);
        if (isAtOrBelow(name, CONFIG_ROOT)) {
            return new Resource(ResourceType.CONFIG, name.substring(CONFIG_ROOT.length()));
        } else if (isAtOrBelow(name, LOCK_ROOT)) {
            return new Resource(ResourceType.LOCK, name.substring(LOCK_ROOT.length()));
        }
        return name.startsWith(INTERNAL_ROOT.substring(1))
                ? ofInternalPath(name)
                : new Resource(ResourceType.PATH, name);
    }

    private static Resource ofInternalPath(String name) {
        ReservedPath claim = claim(name);
        if (claim == null) {
            return ENSEMBLE;
        }
        String below = trimmed(name.substring(claim.path().length() - 1));
        return switch (claim.scope()) {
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
     * Returns whether the znode leads to no resource other than its own. A key's history is a single znode, regardless
     * of the keys under that key.
     */
    static boolean isTerminalPath(String path) {
        ReservedPath claim = path.startsWith(INTERNAL_ROOT) ? claim(path.substring(1)) : null;
        return claim != null
                && claim.isNamespaceDirectory()
                && path.indexOf('/', claim.path().length() + 1) > 0;
    }

    /** @param name a namespace, optionally followed by a key's history name and a version */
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
     * Returns whether the path ends with its resource's name, in which case {@link #kindOf} and {@link #nameStart}
     * describe the resource without allocating it.
     */
    static boolean endsWithName(String path) {
        int last = path.length() - 1;
        return last > 0 && path.charAt(0) == '/' && path.charAt(last) != '/' && !path.startsWith(INTERNAL_ROOT);
    }

    static ResourceType kindOf(String path) {
        if (isAtOrBelow(path, 1, CONFIG_ROOT)) {
            return ResourceType.CONFIG;
        }
        return isAtOrBelow(path, 1, LOCK_ROOT) ? ResourceType.LOCK : ResourceType.PATH;
    }

    static int nameStart(ResourceType kind, String path) {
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
     * Parses a resource: {@code orders/pool.max} for a key, {@code lock:orders/17}, {@code election:scheduler}, {@code
     * path:/app} or {@code server}. For all actions except {@link Action#LOCK}, an election resolves to its path.
     *
     * @param verb determines the type of an unprefixed name: a lock for the lock action, otherwise a key
     * @throws IllegalArgumentException if the type is unknown
     */
    public static Resource parse(Action verb, String text) {
        if (text.equals(ResourceType.SERVER.externalName())) {
            return ENSEMBLE;
        }
        for (ResourceType kind : ResourceType.values()) {
            if (kind != ResourceType.SERVER && text.startsWith(kind.externalName() + ":")) {
                String name = text.substring(kind.externalName().length() + 1);
                Resource target = kind == ResourceType.PATH ? path(name) : new Resource(kind, name);
                return verb == Action.LOCK ? target : target.asPathResource();
            }
        }
        int colon = text.indexOf(':');
        if (colon > 0 && !text.substring(0, colon).contains("/")) {
            throw new IllegalArgumentException("the resource type must be config, lock, election or path, but is '"
                    + text.substring(0, colon) + "'; a name without a type is also allowed");
        }
        return new Resource(verb == Action.LOCK ? ResourceType.LOCK : ResourceType.CONFIG, text);
    }

    private static String trimmed(String name) {
        int from = name.startsWith("/") ? 1 : 0;
        int to = name.endsWith("/") && name.length() > from ? name.length() - 1 : name.length();
        return name.substring(from, to);
    }

    @Override
    public String toString() {
        return kind == ResourceType.SERVER
                ? kind.externalName()
                : kind.externalName() + ":" + (kind == ResourceType.PATH ? "/" : "") + name;
    }

    /** Returns whether this is an internal znode that belongs to a whole namespace, such as a gray release. */
    public boolean isNamespaceRecord() {
        return kind == ResourceType.CONFIG && name.endsWith("/" + OF_ALL);
    }
}
