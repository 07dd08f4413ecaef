package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.zab.tree.ZNode;
import java.util.Collections;
import java.util.List;

/** The conditions under which a rollout may expose its values for the first time. */
record FirstStep(Rollout rollout, Observation seen) {
    /** The driver notices that it leads a little after the server starts to accept writes. */
    private static final long FAULT_DELAY_MS = 1_000;

    /** Returns whether it is not known yet which applications are running steadily. */
    boolean isUndecided() {
        return seen.evidence().undecided() || mayBeReconnecting();
    }

    /** A fault cannot have disconnected the subscribers of a namespace that was created after it. */
    private boolean mayBeReconnecting() {
        RolloutEvaluator.Round round = seen.round();
        ZNode namespace = new ConfigTree(round.tree()).namespaceNode(rollout.namespace());
        return !seen.evidence().settled()
                && namespace != null
                && round.wallMs() - namespace.ctime() > round.nowMs() - round.faultMs() + FAULT_DELAY_MS;
    }

    /** Returns whether the plan lets it start although no application can give evidence. */
    boolean mayStartUnverified() {
        return rollout.spec().plan().allowUnverified() && rollout.state() != RolloutState.PAUSED && !followsCrash();
    }

    /** The instances may be absent because these values have stopped them, and a rerun must not publish the values. */
    private boolean followsCrash() {
        return new RolloutStore(seen.round().tree(), rollout.namespace())
                .all().stream()
                        .filter(each ->
                                each.state() == RolloutState.COMPLETED || each.state() == RolloutState.ROLLED_BACK)
                        .filter(each -> !Collections.disjoint(each.keys(), rollout.keys()))
                        .limit(1)
                        .anyMatch(each -> each.latest().cause() == RolloutEvent.Cause.CRASHED);
    }

    /**
     * Returns the applications that an unsuccessful rollout of these keys required, and that are not running steadily
     * now. Its values may have stopped them, and running the job again must not remove them from the required set.
     */
    List<String> missing() {
        List<String> steady = seen.evidence().coverage().required();
        return new RolloutStore(seen.round().tree(), rollout.namespace())
                .all().stream()
                        .filter(each -> !each.state().isActive() && !Collections.disjoint(each.keys(), rollout.keys()))
                        .takeWhile(each -> each.state() != RolloutState.COMPLETED)
                        .filter(each -> each.step() > 0)
                        .flatMap(each -> each.canaries().coverage().required().stream())
                        .filter(name -> !steady.contains(name)
                                && !rollout.spec().plan().exclude().contains(name))
                        .distinct()
                        .sorted()
                        .toList();
    }

    /** Explains why no application can give evidence. */
    String obstacle() {
        if (rollout.spec().plan().allowUnverified()) {
            return "no application is running steadily, and the previous rollout of these keys ended with a crash";
        }
        return seen.evidence().instances() == 0
                ? "no instance that subscribes to the keys is connected"
                : "the applications that subscribe to the keys are not running steadily, are excluded, or use clients"
                        + " that cannot report their health";
    }
}
