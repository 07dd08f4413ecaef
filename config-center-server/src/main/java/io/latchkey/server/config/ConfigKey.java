package io.latchkey.server.config;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.protocol.ZPath;
import org.jspecify.annotations.Nullable;

/**
 * A key in a namespace, and the paths of its value and revisions.
 *
 * @param key one or more levels, such as {@code db/url}
 */
public record ConfigKey(String namespace, String key) {
    /** The parent znode of all namespaces. */
    public static final String ROOT = "/config";

    public static final String HISTORY = HistoryKeyEncoder.ROOT;

    private static final String BELOW_ROOT = ROOT + "/";

    /** Returns the key whose value is at the path, or null for the root, a namespace or an unrelated path. */
    public static @Nullable ConfigKey fromPath(String path) {
        if (!path.startsWith(BELOW_ROOT)) {
            return null;
        }
        int slash = path.indexOf('/', BELOW_ROOT.length());
        return slash < 0 ? null : new ConfigKey(path.substring(BELOW_ROOT.length(), slash), path.substring(slash + 1));
    }

    /** Returns the key whose history znode is at the path, or null for any other path or a hashed name. */
    public static @Nullable ConfigKey fromHistoryPath(String path) {
        int start = HISTORY.length() + 1;
        int slash = path.startsWith(HISTORY + "/") && ZPath.isZnodePath(path) ? path.indexOf('/', start) : -1;
        String key =
                slash == path.lastIndexOf('/') && slash > 0 ? HistoryKeyEncoder.keyOf(path.substring(slash + 1)) : null;
        return key == null ? null : new ConfigKey(path.substring(start, slash), key);
    }

    /** Returns the namespace whose znode is at the path, an empty string for the root, or null for any other path. */
    public static @Nullable String namespaceAt(String path) {
        if (path.equals(ROOT)) {
            return "";
        }
        return path.startsWith(BELOW_ROOT) && path.indexOf('/', BELOW_ROOT.length()) < 0
                ? path.substring(BELOW_ROOT.length())
                : null;
    }

    /** Returns why the namespace name is invalid, or null if it is valid. */
    public static @Nullable String namespaceValidationError(String namespace) {
        String problem = ZPath.nameProblem(namespace);
        return problem != null ? problem : ZPath.problem(namespacePath(namespace));
    }

    /** Returns why this key is invalid, or null if it is valid. */
    public @Nullable String validationError() {
        String problem = namespaceValidationError(namespace);
        return problem != null ? problem : ZPath.problem(path());
    }

    public static String namespacePath(String namespace) {
        return BELOW_ROOT + namespace;
    }

    /** Returns the path of the value. */
    public String path() {
        return BELOW_ROOT + namespace + "/" + key;
    }

    public static String historyPath(String namespace) {
        return HISTORY + "/" + namespace;
    }

    /**
     * Returns the path of the znode that holds the latest revision. Its children are the revisions, named by version.
     */
    public String historyPath() {
        return historyPath(namespace) + "/" + HistoryKeyEncoder.of(key);
    }

    /** Returns the path of a version's revision. */
    public String revisionPath(int version) {
        return historyPath() + "/" + version;
    }
}
