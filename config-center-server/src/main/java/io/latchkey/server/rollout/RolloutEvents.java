package io.latchkey.server.rollout;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.rollout.EnumNames;
import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutEvent.Transition;
import io.latchkey.server.api.webhook.WebhookPayload;
import io.latchkey.server.webhook.EventType;
import io.latchkey.server.webhook.WebhookEvent;
import io.latchkey.server.webhook.WebhookEventSource;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.List;

/** Derives webhook events from the transitions of rollouts and scheduled releases. */
public final class RolloutEvents implements WebhookEventSource {
    /** The depth of {@code /latchkey/rollouts/NS/N}. Its children hold values. */
    private static final int RECORD_DEPTH = 4;

    @Override
    public List<WebhookEvent> events(DataTree before, DataTree after, List<Change> changes) {
        List<WebhookEvent> events = new ArrayList<>();
        for (Change change : changes) {
            String path = change instanceof Change.OfNode node ? node.path() : "";
            if (path.startsWith(RolloutStore.ROOT + "/") && ZPath.depth(path) == RECORD_DEPTH) {
                String namespace = ZPath.name(ZPath.parent(path));
                int number = Integer.parseInt(ZPath.name(path));
                Rollout was = new RolloutStore(before, namespace).get(number);
                Rollout now = new RolloutStore(after, namespace).get(number);
                // Other writes to a record are bookkeeping.
                if (now != null && (was == null || now.eventCount() > was.eventCount())) {
                    addTransition(now, events);
                }
            }
        }
        return events;
    }

    /** Omits the transition's {@code reason}, because an instance often quotes the value that it rejects. */
    private static void addTransition(Rollout rollout, List<WebhookEvent> events) {
        RolloutEvent last = rollout.latest();
        Transition transition = last.type() == Transition.REPEATED ? Transition.RESUMED : last.type();
        EventType type = EventType.of("rollout." + EnumNames.of(transition).replace('-', '_'));
        if (type == null) {
            return; // The start and restart of a hold are not sent.
        }
        RolloutEvent.Cause cause = last.cause();
        WebhookPayload.RolloutStep step = new WebhookPayload.RolloutStep(
                rollout.number(),
                last.step(),
                last.instances(),
                cause == null ? null : EnumNames.of(cause),
                rollout.isUnverified());
        // The summary of a user's action only names the author, as the event's text does anyway.
        String summary = last.isRequested() ? last.verb() : last.summary();
        List<String> keys = rollout.spec().keyNames();
        events.add(new WebhookEvent(
                type,
                rollout.namespace(),
                "rollout " + rollout.number() + " "
                        + (summary.startsWith(last.verb()) ? summary : last.verb() + ", " + summary),
                rollout.latestProvenance().author(),
                rollout.spec().provenance().comment(),
                keys,
                keys.size(),
                new WebhookPayload.Subject(null, null, null, null, step),
                rollout.spec().provenance().approval()));
    }
}
