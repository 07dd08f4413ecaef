package io.latchkey.migration.zookeeper.live;

import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.migration.zookeeper.CompatibilityCheck;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.replica.ZnodeLimit;
import java.util.LinkedHashMap;
import java.util.Map;

/** The znodes that could not be copied, with advice. */
final class CopyProblems {
    private static final int SHOWN_MAX = 10;

    private final Map<String, Rejection> rejections = new LinkedHashMap<>();
    final CompatibilityCheck compatibility = new CompatibilityCheck();
    private boolean reported;

    /** A rejection and the cluster that returned it. */
    record Rejection(EnsembleConnection where, ResultCode code) {
        private String describe(String path) {
            return where.name + " rejected " + ZnodeLimit.abbreviate(path) + " (" + code + ")";
        }

        private String advice() {
            return switch (code) {
                case NO_NODE -> ": the chroot path of the connect string does not exist; create it first";
                case CONNECTION_LOST ->
                    ": the znode may exceed the request size limit; raise client.frameBytesMax on all servers";
                case BAD_ARGUMENTS -> ": the znode exceeds a limit, which the leader's log names";
                case NO_AUTH ->
                    where.isAuthenticated()
                            ? ": the authenticated user is not the superuser; see --super-file"
                            : ": denied by the ACL; authenticate as the superuser with --super-file";
                default -> "";
            };
        }
    }

    void add(EnsembleConnection where, String path, ResultCode code) {
        rejections.put(path, new Rejection(where, code));
    }

    /** Returns whether an ancestor of the znode was rejected. */
    boolean hasAncestorOf(String path) {
        if (path.equals(ZPath.ROOT)) {
            return false;
        }
        String parent = ZPath.parent(path);
        return rejections.containsKey(parent) || hasAncestorOf(parent);
    }

    boolean any() {
        return !rejections.isEmpty();
    }

    /** Returns whether the problems have not been reported since the last {@link #drain}. */
    boolean isUnreported() {
        return any() && !reported;
    }

    /** Formats the problems for the operator. */
    String report() {
        reported = true;
        StringBuilder text = new StringBuilder();
        rejections.entrySet().stream()
                .limit(SHOWN_MAX)
                .forEach(entry -> text.append(text.isEmpty() ? "" : "; ")
                        .append(entry.getValue().describe(entry.getKey()))
                        .append(entry.getValue().advice()));
        int more = rejections.size() - SHOWN_MAX;
        return text + (more > 0 ? "; and " + more + " more" : "");
    }

    /** Removes and returns all rejections by path, so that those znodes can be retried. */
    Map<String, Rejection> drain() {
        Map<String, Rejection> all = new LinkedHashMap<>(rejections);
        rejections.clear();
        reported = false;
        return all;
    }
}
