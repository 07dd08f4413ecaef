package io.latchkey.client.internal.recipe;

import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What became of the nodes of one path, which were made from the top down. If one was refused, all below it lack a
 * parent; the reason is then that of the refusal. Loop only.
 */
public final class PathCreation {
    private @Nullable ResultCode refusal;

    private PathCreation() {}

    /** The paths of all levels below a node. */
    public static List<String> levels(String above, String below) {
        List<String> levels = new ArrayList<>();
        for (int slash = below.indexOf('/', 1); slash > 0; slash = below.indexOf('/', slash + 1)) {
            levels.add(above + below.substring(0, slash));
        }
        levels.add(above + below);
        return levels;
    }

    /**
     * Makes nodes from the top down, as far as they are missing.
     *
     * @param lasting    nodes that stay
     * @param containers nodes below them, which the servers remove when they are empty
     * @param done       gets {@link ResultCode#OK} if all are there
     */
    public static void make(
            ZkSession session, List<String> lasting, List<String> containers, Consumer<ResultCode> done) {
        session.makeRoot();
        PathCreation made = new PathCreation();
        lasting.forEach(path -> session.submit(
                ZkRequest.createNode(path, null, ZkRequest.Mode.PERSISTENT),
                null,
                outcome -> made.next(outcome.code())));
        String last = containers.get(containers.size() - 1);
        containers.forEach(path ->
                session.submit(ZkRequest.createNode(path, null, ZkRequest.Mode.CONTAINER), null, outcome -> {
                    ResultCode code = made.next(outcome.code());
                    if (path.equals(last)) {
                        done.accept(code == ResultCode.NODE_EXISTS ? ResultCode.OK : code);
                    }
                }));
    }

    /** Takes the outcome of the next node; gives that of the path up to there. */
    private ResultCode next(ResultCode code) {
        if (code == ResultCode.NO_NODE && refusal != null) {
            return refusal;
        }
        // a node that exists may be refused too, if the client has no right to make it: those below it tell
        refusal = code == ResultCode.OK || code == ResultCode.NODE_EXISTS ? null : code;
        return code;
    }
}
