package io.latchkey.server.zk.subscription;

import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.GrayOverlay;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.SubscriptionCursor;
import io.latchkey.server.zk.codec.ClientRequest;
import io.latchkey.zab.tree.DataTree;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Where a new subscription continues. For a client without a cursor, the server derives one from what it knows. */
final class ResumePoint {
    /** Exceeds any cursor that a server sends, and bounds what a subscription retains. */
    private static final int CURSOR_CHARACTERS_MAX = 8_192;

    private final SubscriptionCursor presented;
    private final long held;
    private final boolean newSession;
    /** The subscriber that acknowledged {@link #held}, which proves that the zxid belongs to this cluster. */
    private final @Nullable ConfigSubscriber previous;

    /** Must be called before the subscriber joins the table, which replaces its previous record. */
    ResumePoint(ClientRequest.Subscribe request, ConfigSubscriber subscriber, DeliveryTable deliveries) {
        String text = Objects.requireNonNullElse(request.cursor(), "");
        presented = text.length() > CURSOR_CHARACTERS_MAX ? SubscriptionCursor.NONE : SubscriptionCursor.decode(text);
        held = text.isEmpty() ? request.held() : presented.zxid();
        newSession = request.reload();
        previous = text.isEmpty() && held > 0 ? deliveries.acknowledgedAs(subscriber, held) : null;
    }

    /** Returns the zxid up to which the client has all changes, or a negative number. */
    long zxid() {
        return held;
    }

    /** Returns the client's cursor, or {@link SubscriptionCursor#NONE} if the origin or the scope of its values is unknown. */
    SubscriptionCursor cursor(
            DataTree tree, ConfigSubscriber subscriber, GrayReleaseStore releases, SubscriptionAccess access) {
        SubscriptionCursor.Held values = presented.held();
        if (values != null) {
            // Keys without a history, as after an import, do not identify their cluster.
            return newSession && values.origin() == 0 ? SubscriptionCursor.NONE : presented;
        }
        String namespace = subscriber.namespace();
        if (access.mayDifferFrom(held)
                || GrayReleaseStore.changedAt(tree, namespace) > held
                || (previous == null
                        && (newSession || !releases.of(tree, namespace).isEmpty()))) {
            return SubscriptionCursor.NONE;
        }
        Map<String, KeyChange> gray = previous == null ? Map.of() : new GrayOverlay(releases, previous).values(tree);
        return new SubscriptionCursor(
                held, SubscriptionCursor.scopeOf(subscriber, gray, access.permissions()), true, "", null);
    }
}
