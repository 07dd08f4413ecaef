package io.latchkey.client.internal.recipe;

import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the results of creating a path top down. If one node is rejected, all nodes under it lack a parent, so the
 * rejection is reported as the cause. Confined to the event loop.
 */
public final class PathCreation {
    private @Nullable ResultCode rejection;

    private PathCreation() {}

    /**
     * Returns the part of a recipe root that is persistent. A scope under a default root is a container, like any level
     * of a name, so an unused scope leaves no znode and a new one can be created on a full server.
     */
    public static String persistentPart(String root) {
        String parent = ZPath.parent(root);
        return parent.equals("/locks") || parent.equals("/elections") ? parent : root;
    }

    /** Returns the paths of all levels under a node. */
    public static List<String> levels(String above, String below) {
        List<String> levels = new ArrayList<>();
        for (int slash = below.indexOf('/', 1); slash > 0; slash = below.indexOf('/', slash + 1)) {
            levels.add(above + below.substring(0, slash));
        }
        levels.add(above + below);
        return levels;
    }

    /**
     * Creates the missing nodes, top down.
     *
     * @param lasting the persistent nodes
     * @param containers the nodes under them, which the servers delete when empty
     * @param done receives {@link ResultCode#OK} if all exist
     */
    public static void create(
            ZkSession session, List<String> lasting, List<String> containers, Consumer<ResultCode> done) {
        session.createChroot();
        PathCreation created = new PathCreation();
        lasting.forEach(path -> session.submit(
                ZkRequest.createNode(path, null, ZkRequest.NodeMode.PERSISTENT),
                null,
                outcome -> created.next(outcome.code())));
        String last = containers.getLast();
        containers.forEach(path ->
                session.submit(ZkRequest.createNode(path, null, ZkRequest.NodeMode.CONTAINER), null, outcome -> {
                    ResultCode code = created.next(outcome.code());
                    if (path.equals(last)) {
                        done.accept(code == ResultCode.NODE_EXISTS ? ResultCode.OK : code);
                    }
                }));
    }

    /** Takes the result of the next node and returns the result for the path so far. */
    private ResultCode next(ResultCode code) {
        if (code == ResultCode.NO_NODE && rejection != null) {
            return rejection;
        }
        // An existing node is also rejected if the client lacks permission to create it, so its descendants decide.
        rejection = code == ResultCode.OK || code == ResultCode.NODE_EXISTS ? null : code;
        return code;
    }
}
