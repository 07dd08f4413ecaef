package io.latchkey.server.http.config;

import io.latchkey.server.api.config.ActiveGray;
import io.latchkey.server.api.config.Audience;
import io.latchkey.server.api.config.GrayOverview;
import io.latchkey.server.api.config.GrayStep;
import io.latchkey.server.config.release.PointInTimeView;
import io.latchkey.server.delivery.GrayEvent;
import io.latchkey.server.delivery.GrayHistory;
import io.latchkey.server.delivery.GraySummary;
import io.latchkey.server.delivery.GrayTargeting;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The API form of a namespace's gray release history. It omits gray releases of which the caller can read no key. */
public record GrayHistoryJson(DataTree tree, String namespace, AuthenticatedCaller caller) {
    private static final int KEYS_LISTED = 20;

    /** Returns the events with a zxid from {@code fromZxid} up to but excluding {@code toZxid}, newest first. */
    public Stream<GrayStep> events(long fromZxid, long toZxid) {
        return new GrayHistory(tree, namespace)
                .events()
                .takeWhile(event -> event.zxid() >= fromZxid)
                .filter(event -> event.zxid() < toZxid && isVisible(event.gray()))
                .map(this::step);
    }

    /** Returns the gray releases that are active now. */
    List<GrayOverview> active() {
        return overviews(new GrayHistory(tree, namespace).active());
    }

    /** Returns the gray releases that were active at a point in time, or null if there certainly were none. */
    @Nullable
    ActiveGray activeAt(PointInTimeView point) {
        GrayHistory history = new GrayHistory(tree, namespace);
        List<GrayOverview> active = overviews(history.activeAt(point));
        boolean complete = history.covers(point);
        return active.isEmpty() && complete ? null : new ActiveGray(active, complete);
    }

    private List<String> readableKeys(GraySummary gray) {
        return gray.keys().stream()
                .filter(key -> caller.canReadKey(namespace, key))
                .toList();
    }

    private boolean isVisible(GraySummary gray) {
        return gray.keys().stream().anyMatch(key -> caller.canReadKey(namespace, key));
    }

    private List<GrayOverview> overviews(List<GraySummary> all) {
        return ApiJson.list(
                all.stream().filter(this::isVisible),
                gray -> overview(gray, gray.author(), gray.comment(), gray.startMs()));
    }

    private GrayOverview overview(GraySummary gray, String author, String comment, long timeMs) {
        List<String> keys = readableKeys(gray);
        boolean readsAll = caller.isAllowed(Action.READ, Resource.namespace(namespace));
        return new GrayOverview(
                namespace,
                gray.number(),
                audience(gray.audience()),
                gray.priority(),
                readsAll ? gray.keyCount() : keys.size(),
                keys.stream().limit(KEYS_LISTED).toList(),
                gray.rollout(),
                author,
                comment,
                timeMs);
    }

    public static Audience audience(GrayTargeting rules) {
        return new Audience(
                rules.labels(),
                rules.addresses().stream().map(Object::toString).toList(),
                rules.instances().stream().sorted().toList(),
                rules.percent());
    }

    private GrayStep step(GrayEvent event) {
        return new GrayStep(
                overview(event.gray(), event.author(), comment(event), event.timeMs()),
                event.action().name().toLowerCase(Locale.ROOT),
                ApiJson.zxid(event.zxid()),
                event.previous() == null ? null : audience(event.previous()),
                event.release());
    }

    /** The comment with which the server ends the gray release of a rollout may name any of its keys. */
    private String comment(GrayEvent event) {
        GraySummary gray = event.gray();
        boolean generated = gray.rollout() != 0 && event.author().equals(RequestAttribution.SERVER.principal());
        return generated
                        && !caller.isAllowed(Action.READ, Resource.namespace(namespace))
                        && readableKeys(gray).size() < gray.keyCount()
                ? ""
                : event.comment();
    }
}
