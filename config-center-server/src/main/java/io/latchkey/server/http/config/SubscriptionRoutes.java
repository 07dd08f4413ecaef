package io.latchkey.server.http.config;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.server.api.subscription.SubscriptionRequest;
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
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.http.support.SharedEncodings;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The long poll with which an instance receives its values over HTTP and reports their delivery status. */
public final class SubscriptionRoutes {
    private static final Pattern ID = Pattern.compile("[\\x21-\\x7e]{8,100}");
    private static final int REJECTIONS_MAX = 100;
    private static final int REASON_CHARACTERS_MAX = 500;

    /** With the limit on names and labels, this keeps a record within one message between servers. */
    private static final int PATH_BYTES_MAX = 1_500;

    private final HttpLoopContext loop;
    private final SubscriptionDispatcher dispatcher;
    private final HttpSubscribers subscribers;
    private final GrayReleaseStore grayReleases = new GrayReleaseStore();
    private final SharedEncodings<Buffer> encodings = new SharedEncodings<>(Buffer::length);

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
        SubscriptionRequest body = request.body(SubscriptionRequest.class);
        ConfigSubscriber subscriber = subscriber(request, body);
        SubscriptionCursor cursor = SubscriptionCursor.decode(body.cursor());
        boolean closed = body.closed();
        List<DeliveryRemark> rejections = rejections(subscriber, body.rejected());
        HeldKeys named = heldKeys(subscriber, body.held());
        SubscriptionView view = new SubscriptionView(
                subscriber, request.caller(), grayReleases, named.and(cursor.heldKeys()), encodings);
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
        HttpSubscribers.Request status = subscribers.begin(subscriber, body.sequence(), rejections);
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
        new SubscriptionPoll(loop, dispatcher, request, view, status, cursor, body.pending()).start(body.waitMs());
    }

    /** Returns null if the caller may read anything under the prefix. */
    private @Nullable ProblemException denial(ApiRequest request, ConfigSubscriber subscriber) {
        Resource target = Resource.key(subscriber.namespace(), subscriber.prefix());
        return request.caller().canReadAnyUnder(target)
                ? null
                : loop.reader(loop.latest(), request.caller()).deny(target);
    }

    private static ConfigSubscriber subscriber(ApiRequest request, SubscriptionRequest body) {
        String namespace = request.namespace();
        String id = body.id();
        if (!ID.matcher(id).matches()) {
            throw ProblemException.badRequest(
                    "\"id\" must have 8 to 100 printable ASCII characters, such as a random UUID");
        }
        String prefix = body.prefix().replaceFirst("(?<=.)/$", "");
        if ((namespace + prefix).getBytes(StandardCharsets.UTF_8).length > PATH_BYTES_MAX) {
            throw ProblemException.badRequest(
                    "the namespace and \"prefix\" must not exceed " + PATH_BYTES_MAX + " bytes in total");
        } else if (!prefix.isEmpty()) {
            ReleaseBody.key(namespace, prefix);
        }
        String instance = body.instance();
        ConfigSubscriber subscriber = new ConfigSubscriber(
                        SubscriptionView.hash(id + " " + namespace + "/" + prefix),
                        HttpSubscribers.FEED,
                        namespace,
                        prefix,
                        Objects.requireNonNullElse(body.application(), instance),
                        instance,
                        request.caller().address(),
                        body.labels())
                .authenticatedAs(SubscriberIdentity.overHttp(request.caller().identity()));
        String problem = subscriber.validationError();
        if (problem != null) {
            throw ProblemException.badRequest(problem);
        }
        return subscriber;
    }

    private static HeldKeys heldKeys(ConfigSubscriber subscriber, List<String> keys) {
        if (keys.size() > ProtocolExtension.HELD_KEYS_MAX) {
            throw ProblemException.badRequest("\"held\" must list at most " + ProtocolExtension.HELD_KEYS_MAX
                    + " keys, but lists " + keys.size() + "; name the others in further requests");
        }
        keys.forEach(key -> ReleaseBody.key(subscriber.namespace(), key));
        return HeldKeys.of(keys);
    }

    private static List<DeliveryRemark> rejections(
            ConfigSubscriber subscriber, List<SubscriptionRequest.Rejection> given) {
        if (given.size() > REJECTIONS_MAX) {
            throw ProblemException.badRequest(
                    "\"rejected\" must list at most " + REJECTIONS_MAX + " values, but lists " + given.size());
        }
        List<DeliveryRemark> rejections = new ArrayList<>();
        for (SubscriptionRequest.Rejection each : given.reversed()) {
            rejections.add(DeliveryRemark.decode(
                    ReleaseBody.key(subscriber.namespace(), each.key()).key(),
                    Objects.requireNonNullElse(each.version(), -1),
                    each.reason().substring(0, Math.min(each.reason().length(), REASON_CHARACTERS_MAX))));
        }
        // Other servers receive the start of the list in more detail: rejections of gray values, then the most recent
        // ones.
        rejections.sort(Comparator.comparing(rejection -> !rejection.isGray()));
        return rejections;
    }
}
