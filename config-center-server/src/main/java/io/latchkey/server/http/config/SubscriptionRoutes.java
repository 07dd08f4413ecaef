package io.latchkey.server.http.config;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.HeldKeys;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.delivery.SubscriberIdentity;
import io.latchkey.server.delivery.SubscriptionCursor;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.delivery.Withheld;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The long poll with which an instance receives its values over HTTP and reports their delivery status. */
public final class SubscriptionRoutes {
    private static final Set<String> FIELDS = Set.of(
            "id",
            "sequence",
            "application",
            "instance",
            "labels",
            "prefix",
            "cursor",
            "held",
            "waitMs",
            "pending",
            "rejected",
            "closed");
    private static final Set<String> REJECTION_FIELDS = Set.of("key", "version", "reason");
    private static final Pattern ID = Pattern.compile("[\\x21-\\x7e]{8,100}");
    private static final int WAIT_MS_MAX = 50_000;
    private static final int REJECTIONS_MAX = 100;
    private static final int REASON_CHARACTERS_MAX = 500;

    /** With the limit on names and labels, this keeps a record within one message between servers. */
    private static final int PATH_BYTES_MAX = 1_500;

    private final HttpLoopContext loop;
    private final SubscriptionDispatcher dispatcher;
    private final HttpSubscribers subscribers;
    private final GrayReleaseStore grayReleases = new GrayReleaseStore();

    public SubscriptionRoutes(HttpLoopContext loop, SubscriptionDispatcher dispatcher, HttpSubscribers subscribers) {
        this.loop = loop;
        this.dispatcher = dispatcher;
        this.subscribers = subscribers;
    }

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                HttpMethod.POST,
                ConfigRoutes.NAMESPACE + "/subscriptions",
                RequiredPermission.checkedByHandler(Action.READ),
                this::poll));
    }

    private void poll(ApiRequest request) {
        JsonObject body = request.json(FIELDS);
        ConfigSubscriber subscriber = subscriber(request, body);
        if (!(body.getValue("sequence") instanceof Number sequence) || sequence.longValue() < 1) {
            throw ProblemException.badRequest(
                    "\"sequence\" must be a positive number that increases with each request");
        }
        SubscriptionCursor cursor = SubscriptionCursor.decode(BodyFields.text(body, "cursor", ""));
        int waitMs = BodyFields.number(body, "waitMs", 0, WAIT_MS_MAX, 0);
        boolean pending = BodyFields.isTrue(body, "pending");
        boolean closed = BodyFields.isTrue(body, "closed");
        List<DeliveryRemark> rejections = rejections(subscriber, body);
        HeldKeys named = heldKeys(subscriber, body);
        SubscriptionView view =
                new SubscriptionView(subscriber, request.caller(), grayReleases, named.and(cursor.heldKeys()));
        ProblemException denial = denial(request, subscriber);
        if (denial != null
                && !cursor.provesEarlierRead(loop.latest(), subscriber.namespace())
                && !loop.dependencies().deliveries().isConnected(subscriber)) {
            throw denial;
        }
        loop.requireServing();
        if (!closed) {
            RequestLimiter.beginWaiting(request.context());
        }
        HttpSubscribers.Request status = subscribers.begin(subscriber, sequence.longValue(), rejections);
        if (status == null) {
            throw ProblemException.overloaded("the memory for watches and subscriptions is exhausted; retry later");
        } else if (denial != null) {
            // The instance still runs on its previous values, so it must stay in the delivery status until it exits.
            if (closed) {
                status.close();
            } else {
                status.finish(true);
            }
            throw denial;
        } else if (closed) {
            status.close();
            if (named.names().isEmpty()) {
                request.respond(ApiResponse.noContent());
            } else {
                request.respond(loop.withTimeout(loop.view().sync()).map(tree -> {
                    Withheld reason = view.withheld(tree);
                    if (reason != null) {
                        throw ProblemException.withheld(reason, subscriber.namespace());
                    }
                    return ApiResponse.noContent();
                }));
            }
            return;
        }
        RequestLimiter.onComplete(
                request.context(),
                () -> status.finish(request.context().response().ended()));
        new SubscriptionPoll(loop, dispatcher, request, view, status, cursor, pending).start(waitMs);
    }

    /** Returns null if the caller may read anything under the prefix. */
    private @Nullable ProblemException denial(ApiRequest request, ConfigSubscriber subscriber) {
        Resource target = Resource.key(subscriber.namespace(), subscriber.prefix());
        return request.caller().canReadAnyUnder(target)
                ? null
                : loop.reader(loop.latest(), request.caller()).deny(target);
    }

    private static ConfigSubscriber subscriber(ApiRequest request, JsonObject body) {
        String namespace = request.namespace();
        String id = BodyFields.text(body, "id");
        if (!ID.matcher(id).matches()) {
            throw ProblemException.badRequest(
                    "\"id\" must have 8 to 100 printable ASCII characters, such as a random UUID");
        }
        String prefix = BodyFields.text(body, "prefix", "").replaceFirst("(?<=.)/$", "");
        if ((namespace + prefix).getBytes(StandardCharsets.UTF_8).length > PATH_BYTES_MAX) {
            throw ProblemException.badRequest(
                    "the namespace and \"prefix\" must not exceed " + PATH_BYTES_MAX + " bytes in total");
        } else if (!prefix.isEmpty()) {
            ReleaseBody.key(namespace, prefix);
        }
        String instance = BodyFields.text(body, "instance");
        ConfigSubscriber subscriber = new ConfigSubscriber(
                        SubscriptionView.hash(id + " " + namespace + "/" + prefix),
                        HttpSubscribers.FEED,
                        namespace,
                        prefix,
                        BodyFields.text(body, "application", instance),
                        instance,
                        request.caller().address(),
                        labels(body))
                .authenticatedAs(SubscriberIdentity.overHttp(request.caller().identity()));
        String problem = subscriber.validationError();
        if (problem != null) {
            throw ProblemException.badRequest(problem);
        }
        return subscriber;
    }

    private static HeldKeys heldKeys(ConfigSubscriber subscriber, JsonObject body) {
        List<String> keys = body.containsKey("held") ? BodyFields.texts(body, "held") : List.of();
        if (keys.size() > ProtocolExtension.HELD_KEYS_MAX) {
            throw ProblemException.badRequest("\"held\" must list at most " + ProtocolExtension.HELD_KEYS_MAX
                    + " keys, but lists " + keys.size() + "; name the others in further requests");
        }
        keys.forEach(key -> ReleaseBody.key(subscriber.namespace(), key));
        return HeldKeys.of(keys);
    }

    private static Map<String, String> labels(JsonObject body) {
        if (!(body.getValue("labels", new JsonObject()) instanceof JsonObject given)) {
            throw ProblemException.badRequest("\"labels\" must be an object, for example {\"zone\": \"a\"}");
        }
        Map<String, String> labels = new HashMap<>();
        given.fieldNames().forEach(name -> labels.put(name, BodyFields.text(given, name, "")));
        return labels;
    }

    private static List<DeliveryRemark> rejections(ConfigSubscriber subscriber, JsonObject body) {
        if (!(body.getValue("rejected", new JsonArray()) instanceof JsonArray given)
                || given.size() > REJECTIONS_MAX
                || !given.stream().allMatch(JsonObject.class::isInstance)) {
            throw ProblemException.badRequest("\"rejected\" must be an array of at most " + REJECTIONS_MAX
                    + " objects such as {\"key\": \"pool.max\", \"version\": 7, \"reason\": \"too large\"}");
        }
        List<DeliveryRemark> rejections = new ArrayList<>();
        for (int i = given.size() - 1; i >= 0; i--) {
            JsonObject each = given.getJsonObject(i);
            BodyFields.checkFields(each, REJECTION_FIELDS);
            String key = ReleaseBody.key(subscriber.namespace(), BodyFields.text(each, "key"))
                    .key();
            String reason = BodyFields.text(each, "reason");
            rejections.add(DeliveryRemark.decode(
                    key,
                    BodyFields.number(each, "version", Integer.MIN_VALUE, Integer.MAX_VALUE, -1),
                    reason.substring(0, Math.min(reason.length(), REASON_CHARACTERS_MAX))));
        }
        // Other servers receive the start of the list in more detail: rejections of gray values, then the most recent
        // ones.
        rejections.sort(Comparator.comparing(rejection -> !rejection.isGray()));
        return rejections;
    }
}
