package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.api.subscription.KeyEvent;
import io.latchkey.server.api.subscription.PolledChanges;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.AnonymousSubscribers;
import io.latchkey.server.delivery.ChangeSet;
import io.latchkey.server.delivery.ChangeSubscriber;
import io.latchkey.server.delivery.ChangeSubscription;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.delivery.Withheld;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.JsonEncoder;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestCredential;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.http.support.ResponseQueue;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Server-sent events for the changes of a namespace. All other event streams are also opened here. */
public record EventRoutes(SubscriptionDispatcher hub, AnonymousSubscribers anonymous) {
    public static final String CONTENT_TYPE = "text/event-stream";

    private static final int WAIT_MS_MAX = 60_000;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, ConfigRoutes.NAMESPACE + "/events", RequiredPermission.someKeys(), this::events),
                Endpoint.of(
                        GET,
                        ConfigRoutes.NAMESPACE + "/changes",
                        RequiredPermission.someKeys(),
                        this::changes,
                        "after",
                        "waitMs"));
    }

    /** Handles a long poll, which counts as a stream while it waits. */
    private void changes(ApiRequest request) {
        long lastEventZxid = lastEventZxid(request.query("after"));
        int waitMs = request.query("waitMs", 0, 0, WAIT_MS_MAX);
        ChangePoll poll = new ChangePoll(request, hub, lastEventZxid, waitMs > 0);
        RequestLimiter.beginWaiting(request.context());
        RequestLimiter.onComplete(request.context(), anonymous.addPoll(request.namespace()));
        poll.begin();
        Vertx vertx = request.context().vertx();
        long timer = vertx.setTimer(waitMs == 0 ? WAIT_MS_MAX : waitMs, over -> poll.complete());
        RequestLimiter.onComplete(request.context(), () -> {
            vertx.cancelTimer(timer);
            poll.complete();
        });
    }

    /**
     * Responds even when the server is not serving, because a browser does not retry a rejected stream. The namespace
     * need not exist yet.
     */
    private void events(ApiRequest request) {
        String namespace = request.namespace();
        long lastEventZxid = lastEventZxid(request.header("Last-Event-ID"));
        EventStream stream =
                new EventStream(request.loop(), hub, open(request), namespace, request.caller(), lastEventZxid);
        stream.begin();
        RequestLimiter.onComplete(request.context(), stream::unsubscribe);
        if (!isFromAdminUi(request)) {
            RequestLimiter.onComplete(request.context(), anonymous.add(namespace));
        }
    }

    /** Browsers send Sec-Fetch-Site only over TLS and to localhost, but elsewhere the UI has a sign-in cookie. */
    private static boolean isFromAdminUi(ApiRequest request) {
        return "same-origin".equals(request.header("Sec-Fetch-Site")) || request.header("Cookie") != null;
    }

    /**
     * Begins a stream of events.
     *
     * @throws ProblemException if there are too many
     */
    public ResponseQueue open(ApiRequest request) {
        RequestLimiter.beginWaiting(request.context());
        request.context()
                .response()
                .setChunked(true)
                .putHeader("Content-Type", CONTENT_TYPE)
                .putHeader("X-Accel-Buffering", "no");
        ResponseQueue queue = RequestLimiter.responseQueue(request.context());
        queue.write(EventFrames.hello());
        RequestCredential.of(request.context()).onRevoked(problem -> queue.endNow(EventFrames.accessDenied(problem)));
        return queue;
    }

    /**
     * Returns the client's last zxid, or -1 if it has none. A malformed ID is treated as a zxid that no server knows.
     */
    private static long lastEventZxid(@Nullable String id) {
        if (id == null || id.isBlank()) {
            return -1;
        }
        try {
            long zxid = Long.parseLong(id.strip());
            return zxid < 0 ? Long.MAX_VALUE : zxid;
        } catch (NumberFormatException e) {
            return Long.MAX_VALUE;
        }
    }

    /**
     * A long poll that completes when a namespace changes, for clients without event streams. Confined to the event
     * loop.
     */
    private static final class ChangePoll implements ChangeSubscriber {
        /** A constant, because {@link ChangeSet#encode} caches the encoding by the identity of the function. */
        private static final ConfigReader.Encoding<Buffer> BODY = new ConfigReader.Encoding<>(ChangePoll::encode);

        private final ApiRequest request;
        private final SubscriptionDispatcher hub;
        private final String namespace;
        private final ChangeSubscription feed;
        private final boolean first;
        private final boolean waits;
        private long lastEventZxid;
        private boolean done;

        /**
         * @param lastEventZxid the zxid up to which the client is current, or -1 to request a starting point
         * @param waits whether to wait for future changes
         */
        ChangePoll(ApiRequest request, SubscriptionDispatcher hub, long lastEventZxid, boolean waits) {
            this.waits = waits;
            this.request = request;
            this.hub = hub;
            this.namespace = request.namespace();
            this.lastEventZxid = lastEventZxid;
            this.first = lastEventZxid < 0;
            this.feed = new ChangeSubscription(hub, namespace, this, lastEventZxid);
        }

        /** Responds with the changes of one transaction, or with none after {@link #complete}. */
        void begin() {
            hub.add(feed);
        }

        /** Completes the poll after a timeout or a disconnect. */
        void complete() {
            answerEmpty(false);
        }

        private void answerEmpty(boolean restart) {
            if (!isFull()) {
                answer(JsonEncoder.encode(new PolledChanges(ApiJson.zxid(lastEventZxid), restart, false, List.of())));
            }
        }

        private void answer(Buffer body) {
            respond(Future.succeededFuture(new ApiResponse(200, Map.of(), body)));
        }

        /** Must not retain the response, because only one copy of equal bodies is charged while they are sent. */
        private void respond(Future<ApiResponse> response) {
            if (!done) {
                done = true;
                hub.remove(feed);
                request.respond(response);
            }
        }

        @Override
        public boolean onAclChanged(ConfigKey key, DataTree before, DataTree after) {
            return request.caller().isAffectedByAcl(key, before, after);
        }

        @Override
        public boolean isFull() {
            return done;
        }

        @Override
        public List<KeyChange> filterVisible(List<KeyChange> changes, DataTree tree) {
            return request.loop().reader(tree, request.caller()).readable(namespace, changes);
        }

        @Override
        public void send(ChangeSet changes) {
            lastEventZxid = changes.zxid();
            answer(request.loop().reader(changes.tree(), request.caller()).encode(namespace, changes, BODY));
        }

        private static Buffer encode(ChangeSet changes, ConfigReader.Values values) {
            List<KeyEvent> events = changes.changes().stream()
                    .map(change -> EventFrames.event(change, values))
                    .toList();
            return JsonEncoder.encode(
                    new PolledChanges(ApiJson.zxid(changes.zxid()), false, changes.isComplete(), events));
        }

        @Override
        public void skip(ChangeSet changes) {
            lastEventZxid = Math.max(lastEventZxid, changes.zxid());
        }

        @Override
        public void sendSnapshot(DataTree tree) {
            if (feed.isLost(tree)) {
                respond(Future.failedFuture(ProblemException.withheld(Withheld.DATA_LOST, namespace)));
                return;
            }
            lastEventZxid = tree.zxid();
            feed.onSnapshotSent(lastEventZxid);
            answerEmpty(!first);
        }

        @Override
        public void heartbeat(long zxid) {
            lastEventZxid = Math.max(lastEventZxid, zxid);
        }

        @Override
        public void caughtUp(long zxid) {
            if (!waits) {
                complete();
            }
        }

        @Override
        public void onNotServing() {
            // The client keeps waiting.
        }

        /**
         * The response contains only what was permitted at the time of the request. The next request is checked again.
         */
        @Override
        public void checkPermissions(DataTree tree, AccessPolicy policy) {
            complete();
        }

        @Override
        public void end() {
            complete();
        }
    }

    /** Sends one namespace's changes to one client as server-sent events. Confined to the event loop. */
    private static final class EventStream implements ChangeSubscriber {
        /** A constant, so that each change set is encoded once. */
        private static final ConfigReader.Encoding<Buffer> FRAMES = new ConfigReader.Encoding<>(EventStream::frames);

        private final HttpLoopContext loop;
        private final SubscriptionDispatcher hub;
        private final ResponseQueue client;
        private final String namespace;
        private final ChangeSubscription feed;
        private AuthenticatedCaller caller;
        private boolean lost;
        /** A client without values reads them itself once it knows where the stream starts. */
        private boolean hasValues;

        /** @param lastEventZxid the zxid after which the client resumes, or -1 */
        EventStream(
                HttpLoopContext loop,
                SubscriptionDispatcher hub,
                ResponseQueue client,
                String namespace,
                AuthenticatedCaller caller,
                long lastEventZxid) {
            this.loop = loop;
            this.hub = hub;
            this.client = client;
            this.namespace = namespace;
            this.caller = caller;
            this.hasValues = lastEventZxid >= 0;
            this.feed = new ChangeSubscription(hub, namespace, this, lastEventZxid);
        }

        private static Buffer frames(ChangeSet changes, ConfigReader.Values values) {
            return EventFrames.changes(changes.changes(), values, changes.zxid());
        }

        void begin() {
            client.onDrain(feed::onDrain);
            hub.add(feed);
            hasValues = true;
        }

        /** Called when the client disconnects. */
        void unsubscribe() {
            hub.remove(feed);
        }

        /** Ends the stream with an error event if keys are now hidden, and requests a reload if more are visible. */
        @Override
        public void checkPermissions(DataTree tree, AccessPolicy policy) {
            Identity identity = caller.identity();
            AuthenticatedCaller before = caller;
            caller = caller.with(policy);
            if (!policy.allowsAnyUnder(identity, Action.READ, Resource.namespace(namespace))) {
                reject(ProblemException.notAllowed(policy.decide(identity, Action.READ, Resource.namespace(namespace))
                        .reason()));
            } else if (!before.policy().rolesOf(identity).equals(policy.rolesOf(identity))) {
                AuthenticatedCaller now = caller;
                feed.inTurn(() -> {
                    if (readsMore(before, now, tree)) {
                        reject(ProblemException.withheld(Withheld.DENIED, namespace));
                    } else if (readsMore(now, before, tree)) {
                        feed.resync();
                    }
                });
            }
        }

        @Override
        public boolean onAclChanged(ConfigKey key, DataTree before, DataTree after) {
            return caller.isAffectedByAcl(key, before, after);
        }

        private boolean readsMore(AuthenticatedCaller one, AuthenticatedCaller other, DataTree tree) {
            return !other.isAllowed(Action.READ, Resource.namespace(namespace))
                    && loop.keys().under(new ConfigTree(tree), namespace, "").stream()
                            .anyMatch(key -> one.canReadKey(namespace, key) && !other.canReadKey(namespace, key));
        }

        private void reject(ProblemException problem) {
            unsubscribe(); // Nothing can be written after the end.
            client.write(EventFrames.accessDenied(problem));
            client.end();
        }

        @Override
        public List<KeyChange> filterVisible(List<KeyChange> changes, DataTree tree) {
            return loop.reader(tree, caller).readable(namespace, changes);
        }

        @Override
        public boolean isFull() {
            return client.isFull();
        }

        @Override
        public void send(ChangeSet changes) {
            client.write(loop.reader(changes.tree(), caller).encode(namespace, changes, FRAMES));
        }

        @Override
        public void sendSnapshot(DataTree tree) {
            lost = feed.isLost(tree);
            if (lost) {
                feed.withhold();
                client.write(EventFrames.dataLost());
                return;
            }
            long now = tree.zxid();
            client.write(hasValues ? EventFrames.resync(now, feed.isReplaced()) : EventFrames.heartbeat(now));
            feed.onSnapshotSent(now);
        }

        @Override
        public void heartbeat(long zxid) {
            client.write(EventFrames.heartbeat(zxid));
        }

        @Override
        public void onNotServing() {
            client.write(lost ? EventFrames.dataLost() : EventFrames.notServing());
        }

        @Override
        public void end() {
            client.end();
        }
    }
}
