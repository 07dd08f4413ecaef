package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.ChangeSet;
import io.latchkey.server.delivery.ChangeSubscription;
import io.latchkey.server.delivery.ChangeSubscription.FeedReader;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.http.support.ResponseQueue;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Server-sent events for the changes of a namespace. All other event streams are also opened here. */
public record EventRoutes(SubscriptionDispatcher hub) {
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
        long told = told(request.query("after"));
        int waitMs = request.query("waitMs", 0, 0, WAIT_MS_MAX);
        ChangePoll poll = new ChangePoll(hub, request.namespace(), request.visitor(), told, waitMs > 0);
        RequestLimiter.beginWaiting(request.context());
        request.answer(poll.begin().map(body -> new ApiResponse(200, Map.of(), body)));
        Vertx vertx = request.context().vertx();
        long timer = vertx.setTimer(waitMs == 0 ? WAIT_MS_MAX : waitMs, over -> poll.give());
        RequestLimiter.onOver(request.context(), () -> {
            vertx.cancelTimer(timer);
            poll.give();
        });
    }

    /**
     * Responds even when the server is not serving, because a browser does not retry a rejected stream. The namespace
     * need not exist yet.
     */
    private void events(ApiRequest request) {
        String namespace = request.namespace();
        long told = told(request.header("Last-Event-ID"));
        EventStream stream = new EventStream(hub, open(request), namespace, request.visitor(), told);
        stream.begin();
        RequestLimiter.onOver(request.context(), stream::leave);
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
        return queue;
    }

    /**
     * Returns the client's last zxid, or -1 if it has none. A malformed ID is treated as a zxid that no server knows.
     */
    private static long told(@Nullable String id) {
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

    /** Returns the changes that the caller may see, or the same list if it may see all of them. */
    static List<KeyChange> visible(List<KeyChange> changes, AuthenticatedCaller visitor, String namespace) {
        if (visitor.may(Action.READ, Resource.namespace(namespace))) {
            return changes;
        }
        List<KeyChange> seen = changes.stream()
                .filter(change -> visitor.readsKey(namespace, change.key().key()))
                .toList();
        return seen.size() == changes.size() ? changes : seen;
    }

    /**
     * A long poll that completes when a namespace changes, for clients without event streams. Confined to the event
     * loop.
     */
    private static final class ChangePoll implements FeedReader {
        /** A constant, because {@link ChangeSet#as} caches the encoding by the identity of the function. */
        private static final Function<ChangeSet, Buffer> BODY = ChangePoll::encode;

        private final SubscriptionDispatcher hub;
        private final String namespace;
        private final AuthenticatedCaller visitor;
        private final ChangeSubscription feed;
        private final Promise<Buffer> answer = Promise.promise();
        private final boolean first;
        private final boolean waits;
        private long told;

        /**
         * @param told the zxid up to which the client is current, or -1 to request a starting point
         * @param waits whether to wait for future changes
         */
        ChangePoll(
                SubscriptionDispatcher hub, String namespace, AuthenticatedCaller visitor, long told, boolean waits) {
            this.waits = waits;
            this.hub = hub;
            this.namespace = namespace;
            this.visitor = visitor;
            this.told = told;
            this.first = told < 0;
            this.feed = new ChangeSubscription(hub, namespace, this, told);
        }

        /** Completes with the changes of one transaction, or with none after {@link #give}. */
        Future<Buffer> begin() {
            hub.add(feed);
            return answer.future();
        }

        /** Completes the poll after a timeout or a disconnect. */
        void give() {
            answer(new JsonArray(), false, false);
        }

        private void answer(JsonArray changes, boolean restart, boolean complete) {
            if (!isFull()) {
                answer(encode(told, changes, restart, complete));
            }
        }

        private void answer(Buffer body) {
            if (answer.tryComplete(body)) {
                hub.remove(feed);
            }
        }

        private static Buffer encode(long zxid, JsonArray changes, boolean restart, boolean complete) {
            return new JsonObject()
                    .put("zxid", ApiJson.zxid(zxid))
                    .put("restart", restart)
                    .put("complete", complete)
                    .put("changes", changes)
                    .toBuffer();
        }

        @Override
        public boolean isFull() {
            return answer.future().isComplete();
        }

        @Override
        public List<KeyChange> seen(List<KeyChange> changes, DataTree tree) {
            return EventRoutes.visible(changes, visitor, namespace);
        }

        @Override
        public void tell(ChangeSet changes) {
            told = changes.zxid();
            answer(changes.as(BODY));
        }

        private static Buffer encode(ChangeSet changes) {
            JsonArray listed = new JsonArray();
            for (KeyChange change : changes.changes()) {
                JsonObject json = ApiJson.change(change.key(), change.revision());
                byte[] value = change.value();
                listed.add(value == null ? json : ApiJson.putBytes(json, "value", value));
            }
            return encode(changes.zxid(), listed, false, changes.isComplete());
        }

        @Override
        public void skip(ChangeSet changes) {
            told = Math.max(told, changes.zxid());
        }

        @Override
        public void restart(DataTree tree) {
            told = tree.zxid();
            feed.restarted(told);
            answer(new JsonArray(), !first, false);
        }

        @Override
        public void beat(long zxid) {
            told = Math.max(told, zxid);
        }

        @Override
        public void caughtUp(long zxid) {
            if (!waits) {
                give();
            }
        }

        @Override
        public void waiting() {
            // The client keeps waiting.
        }

        /**
         * The response contains only what was permitted at the time of the request. The next request is checked again.
         */
        @Override
        public void checkRights(DataTree tree, AccessPolicy rights) {
            give();
        }

        @Override
        public void end() {
            give();
        }
    }

    /** Sends one namespace's changes to one client as server-sent events. Confined to the event loop. */
    private static final class EventStream implements FeedReader {
        /** A constant, so that each change set is encoded once. */
        private static final Function<ChangeSet, Buffer> FRAMES = EventStream::frames;

        private final SubscriptionDispatcher hub;
        private final ResponseQueue client;
        private final String namespace;
        private final ChangeSubscription feed;
        private AuthenticatedCaller visitor;
        /** A client without values reads them itself once it knows where the stream starts. */
        private boolean hasValues;

        /** @param told the zxid after which the client resumes, or -1 */
        EventStream(
                SubscriptionDispatcher hub,
                ResponseQueue client,
                String namespace,
                AuthenticatedCaller visitor,
                long told) {
            this.hub = hub;
            this.client = client;
            this.namespace = namespace;
            this.visitor = visitor;
            this.hasValues = told >= 0;
            this.feed = new ChangeSubscription(hub, namespace, this, told);
        }

        private static Buffer frames(ChangeSet changes) {
            return EventFrames.changes(changes.changes(), changes.zxid());
        }

        void begin() {
            client.onRoom(feed::onRoom);
            hub.add(feed);
            hasValues = true;
        }

        /** Called when the client disconnects. */
        void leave() {
            hub.remove(feed);
        }

        /** Ends the stream with an error event if the caller has lost read permission. */
        @Override
        public void checkRights(DataTree tree, AccessPolicy rights) {
            Identity who = visitor.who();
            visitor = visitor.with(rights);
            String whyInvalid = visitor.whyInvalid(tree);
            if (whyInvalid != null) {
                refuse(ProblemException.signIn(whyInvalid));
            } else if (!rights.reaches(who, Action.READ, Resource.namespace(namespace))) {
                refuse(ProblemException.notAllowed(rights.decide(who, Action.READ, Resource.namespace(namespace))
                        .because()));
            }
        }

        private void refuse(ProblemException problem) {
            leave(); // Nothing can be written after the end.
            client.write(EventFrames.refused(problem));
            client.end();
        }

        @Override
        public List<KeyChange> seen(List<KeyChange> changes, DataTree tree) {
            return EventRoutes.visible(changes, visitor, namespace);
        }

        @Override
        public boolean isFull() {
            return client.isFull();
        }

        @Override
        public void tell(ChangeSet changes) {
            client.write(changes.as(FRAMES));
        }

        @Override
        public void restart(DataTree tree) {
            long now = tree.zxid();
            client.write(hasValues ? EventFrames.resync(now, feed.isReplaced()) : EventFrames.beat(now));
            feed.restarted(now);
        }

        @Override
        public void beat(long zxid) {
            client.write(EventFrames.beat(zxid));
        }

        @Override
        public void waiting() {
            client.write(EventFrames.waiting());
        }

        @Override
        public void end() {
            client.end();
        }
    }
}
