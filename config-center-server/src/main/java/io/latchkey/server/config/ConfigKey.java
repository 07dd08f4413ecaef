package io.latchkey.server.config;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.protocol.ZPath;
import org.jspecify.annotations.Nullable;

/**
 * A key of a namespace, and where its value and its revisions live.
 *
 * @param key one or more levels, as in {@code db/url}
 */
public record ConfigKey(String namespace, String key) {
    /** The node whose children are the namespaces. */
    public static final String ROOT = "/config";

    public static final String HISTORY = HistoryKeyEncoder.ROOT;

    private static final String BELOW_ROOT = ROOT + "/";

    /** The key whose value is at this path; null for the root, a namespace, and what lies elsewhere. */
    public static @Nullable ConfigKey at(String path) {
        if (!path.startsWith(BELOW_ROOT)) {
            return null;
        }
        int slash = path.indexOf('/', BELOW_ROOT.length());
        return slash < 0 ? null : new ConfigKey(path.substring(BELOW_ROOT.length(), slash), path.substring(slash + 1));
    }

    /** The namespace whose own node is at this path, empty for that above them; null for all other paths. */
    public static @Nullable String namespaceAt(String path) {
        if (path.equals(ROOT)) {
            return "";
        }
        return path.startsWith(BELOW_ROOT) && path.indexOf('/', BELOW_ROOT.length()) < 0
                ? path.substring(BELOW_ROOT.length())
                : null;
    }

    /** Why this can't be a namespace, for people; null if it can. */
    public static @Nullable String namespaceProblem(String namespace) {
        String problem = ZPath.nameProblem(namespace);
        return problem != null ? problem : ZPath.problem(namespacePath(namespace));
    }

    /** Why this can't be a key, for people; null if it can. */
    public @Nullable String problem() {
        String problem = namespaceProblem(namespace);
        return problem != null ? problem : ZPath.problem(path());
    }

    public static String namespacePath(String namespace) {
        return BELOW_ROOT + namespace;
    }

    /** Where the value is. */
    public String path() {
        return BELOW_ROOT + namespace + "/" + key;
    }

    public static String historyPath(String namespace) {
        return HISTORY + "/" + namespace;
    }

    /** The node that has the newest revision as its data. Its children are the revisions, named by their version. */
    public String historyPath() {
        return historyPath(namespace) + "/" + HistoryKeyEncoder.of(key);
    }

    /** Where the revision of a version is. */
    public String revisionPath(int version) {
        return historyPath() + "/" + version;
    }
}
