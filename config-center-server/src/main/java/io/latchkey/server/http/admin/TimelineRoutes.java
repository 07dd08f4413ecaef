package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.api.MessageReader;
import io.latchkey.server.api.access.AuditEntry;
import io.latchkey.server.api.access.AuditList;
import io.latchkey.server.api.cluster.RecentMetrics;
import io.latchkey.server.api.cluster.Timeline;
import io.latchkey.server.api.cluster.TimelineEvent;
import io.latchkey.server.api.config.GrayOverview;
import io.latchkey.server.api.config.GrayStep;
import io.latchkey.server.audit.AuditRecord;
import io.latchkey.server.audit.AuditTrail;
import io.latchkey.server.audit.DeniedWriteAuditor;
import io.latchkey.server.audit.TokenNames;
import io.latchkey.server.common.Cursor;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.delivery.GrayHistory;
import io.latchkey.server.http.config.GrayHistoryJson;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.Page;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.ForcedRelease;
import io.latchkey.server.lock.ForcedReleases;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.monitoring.ClusterEvent;
import io.latchkey.server.monitoring.ClusterEvents;
import io.latchkey.server.monitoring.ClusterHistory;
import io.latchkey.server.monitoring.MetricHistory;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Endpoints for incident analysis: a combined event timeline, recent metrics, and the audit log. */
public final class TimelineRoutes {
    private static final int EVENTS = 100;
    private static final int EVENTS_MAX = 1_000;
    private static final int KEYS_NAMED = 3;
    private static final int AUDIT = 100;
    private static final int AUDIT_MAX = 10_000;

    private static final String A_TIME = "a Unix time in milliseconds";
    /** Positions are costly to build, so they only break ties. */
    private static final Comparator<TimelineEvent> NEWEST_FIRST =
            Comparator.comparingLong(TimelineEvent::timeMs).reversed().thenComparing(TimelineRoutes::position);

    private final HttpLoopContext loop;
    private final ClusterHistory history;

    public TimelineRoutes(HttpLoopContext loop) {
        this.loop = loop;
        this.history = loop.dependencies().clusterHistory();
    }

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(
                        "/api/v1/cluster/timeline",
                        RequiredPermission.SIGNED_IN,
                        this::timeline,
                        "limit",
                        "after",
                        "until"),
                Endpoint.of(
                        GET, "/api/v1/cluster/figures", RequiredPermission.cluster(Action.READ), this::recentMetrics),
                Endpoint.of(
                                GET,
                                "/api/v1/access/audit",
                                RequiredPermission.cluster(Action.ADMINISTER),
                                this::audit,
                                "since",
                                "until",
                                "who",
                                "action",
                                "target",
                                ApiRequest.KEY,
                                "before",
                                "limit")
                        .forAdministrators());
    }

    private void timeline(ApiRequest request) {
        int limit = request.query("limit", EVENTS, 1, EVENTS_MAX);
        Window window = new Window(request.query("until", Long.MAX_VALUE, A_TIME), request.after(), limit + 1);
        AuthenticatedCaller caller = request.caller();
        loop.readInBackground(request, tree -> {
            List<TimelineEvent> events = new ArrayList<>();
            Long serversSinceMs = null;
            if (caller.isAllowed(Action.READ, Resource.ENSEMBLE)) {
                List<ClusterEvents.ReportedEvent> servers = history.events().newest();
                window.of(servers.stream().map(TimelineRoutes::event)).forEach(events::add);
                serversSinceMs =
                        servers.isEmpty() ? null : servers.getLast().event().timeMs();
            }
            window.of(ForcedReleases.newest(tree, ForcedReleases.RETAINED_MAX).stream()
                            .filter(done -> caller.isAllowed(
                                    Action.READ,
                                    Resource.path(done.what().order().path())))
                            .map(TimelineRoutes::event))
                    .forEach(events::add);
            Stream.concat(
                            namespaces(
                                            caller,
                                            tree,
                                            window,
                                            name -> ReleaseStore.of(tree, name).newestMs())
                                    .flatMap(name -> window.of(releases(caller, tree, name))),
                            namespaces(caller, tree, window, name -> new GrayHistory(tree, name).newestMs())
                                    .flatMap(name -> window.of(grayEvents(caller, tree, name))))
                    .forEach(event -> add(events, event, window.size()));
            events.sort(NEWEST_FIRST);
            Page<TimelineEvent> page = Page.of(events.stream(), limit, TimelineRoutes::position, event -> event);
            return ApiResponse.ok(new Timeline(serversSinceMs, page.elements(), page.next()));
        });
    }

    /** The part of each source of events that a page may need. */
    private record Window(long untilMs, @Nullable Cursor after, int size) {
        Stream<TimelineEvent> of(Stream<TimelineEvent> newestFirst) {
            return newestFirst
                    .filter(event ->
                            event.timeMs() <= untilMs && position(event).follows(after))
                    .limit(size);
        }
    }

    /** Events of the same millisecond are ordered by their subject, and a namespace's releases by number. */
    private static Cursor position(TimelineEvent event) {
        TimelineEvent.Keys keys = event.keys();
        TimelineEvent.Lock lock = event.lock();
        String subject = String.join(
                " ",
                event.kind(),
                keys == null ? "" : keys.namespace(),
                event.server() == null ? "" : String.valueOf(event.server().server()),
                lock == null ? "" : lock.path(),
                lock == null ? "" : lock.session());
        long sequence = event.gray() != null ? Long.parseLong(event.gray().zxid()) : keys == null ? 0 : keys.number();
        return new Cursor(-event.timeMs(), subject + " " + (Long.MAX_VALUE - sequence));
    }

    /** The newest events can come only from the namespaces that have changed last. */
    private static Stream<String> namespaces(
            AuthenticatedCaller caller, DataTree tree, Window window, ToLongFunction<String> newestMs) {
        boolean newest = window.after() == null && window.untilMs() == Long.MAX_VALUE;
        return new ConfigTree(tree)
                .namespaces().stream()
                        .filter(name -> caller.canReadAnyUnder(Resource.namespace(name)))
                        .sorted(Comparator.comparingLong(newestMs).reversed().thenComparing(Comparator.naturalOrder()))
                        .limit(newest ? window.size() : Long.MAX_VALUE);
    }

    /** Each namespace can contribute as many events as the response may have. */
    private static void add(List<TimelineEvent> events, TimelineEvent event, int limit) {
        events.add(event);
        if (events.size() > 2 * limit) {
            events.sort(NEWEST_FIRST);
            events.subList(limit, events.size()).clear();
        }
    }

    private static TimelineEvent event(ClusterEvents.ReportedEvent notified) {
        ClusterEvent event = notified.event();
        TimelineEvent.Server server = new TimelineEvent.Server(event.server(), List.copyOf(notified.seenBy()));
        return new TimelineEvent(
                event.timeMs(), event.kind().name().toLowerCase(Locale.ROOT), null, server, null, null, null);
    }

    private static TimelineEvent event(ForcedRelease.Completed done) {
        ForcedRelease what = done.what();
        String path = what.order().path();
        TimelineEvent.Lock lock = new TimelineEvent.Lock(
                path,
                LockInspector.name(path),
                ApiJson.session(what.session()),
                what.owner(),
                what.held(),
                what.order().reason());
        return new TimelineEvent(done.timeMs(), "lock", what.order().author(), null, lock, null, null);
    }

    /** Lists releases with a few key names that the caller may read. Releases without any are omitted. */
    private static Stream<TimelineEvent> releases(AuthenticatedCaller caller, DataTree tree, String namespace) {
        ReleaseStore releases = ReleaseStore.of(tree, namespace);
        return releases.before(releases.newest() + 1)
                .filter(release -> !readable(caller, namespace, release).isEmpty())
                .map(release -> {
                    List<String> keys = readable(caller, namespace, release);
                    TimelineEvent.Keys changed = new TimelineEvent.Keys(
                            namespace,
                            release.number(),
                            release.comment(),
                            keys.size(),
                            keys.stream().limit(KEYS_NAMED).toList());
                    return new TimelineEvent(release.timeMs(), "release", release.author(), null, null, changed, null);
                });
    }

    private static Stream<TimelineEvent> grayEvents(AuthenticatedCaller caller, DataTree tree, String namespace) {
        return new GrayHistoryJson(tree, namespace, caller)
                .events(0, Long.MAX_VALUE)
                .map(TimelineRoutes::event);
    }

    private static TimelineEvent event(GrayStep step) {
        GrayOverview gray = step.gray();
        return new TimelineEvent(
                gray.timeMs(),
                "gray",
                gray.author(),
                null,
                null,
                new TimelineEvent.Keys(gray.namespace(), gray.number(), gray.comment(), gray.changed(), gray.keys()),
                new TimelineEvent.Gray(
                        step.action(),
                        step.zxid(),
                        gray.audience(),
                        step.previousAudience(),
                        gray.priority(),
                        gray.rollout(),
                        step.release()));
    }

    private static List<String> readable(AuthenticatedCaller caller, String namespace, Release release) {
        return release.items().stream()
                .map(Release.Item::key)
                .filter(key -> caller.canReadKey(namespace, key))
                .toList();
    }

    private void recentMetrics(ApiRequest request) {
        MetricHistory stats = history.metrics();
        List<MetricHistory.Sample> samples = stats.samples();
        request.respond(ApiResponse.ok(new RecentMetrics(
                stats.lastSampleMs(),
                MetricHistory.STEP_MS,
                ApiJson.list(samples, MetricHistory.Sample::commits),
                ApiJson.list(samples, MetricHistory.Sample::sessions),
                ApiJson.list(samples, MetricHistory.Sample::waiting))));
    }

    private void audit(ApiRequest request) {
        int limit = request.query("limit", AUDIT, 1, AUDIT_MAX);
        long before = request.query("before", Long.MAX_VALUE, "the number of a record");
        long sinceMs = request.query("since", 0L, A_TIME);
        long untilMs = request.query("until", Long.MAX_VALUE, A_TIME);
        String principal = request.query("who");
        String action = request.query("action");
        String target = request.query("target");
        String key = request.query(ApiRequest.KEY);
        loop.readInBackground(request, WorkerPool.AUDIT, tree -> {
            TokenNames tokens = new TokenNames(tree, AccessStore.read(tree));
            List<AuditRecord> records = AuditTrail.newest(
                    tree,
                    record -> record.number() < before
                            && record.timeMs() >= sinceMs
                            && record.timeMs() <= untilMs
                            && (principal == null
                                    || Identity.canonicalId(record.principal()).equals(Identity.canonicalId(principal))
                                    || tokens.isActor(principal, record))
                            && (action == null || record.action().equals(action))
                            && (target == null || record.isAbout(target))
                            && (key == null || record.concernsKey(key))
                            && visibleRecord(request.caller(), record) != null,
                    limit + 1);
            Page<AuditEntry> page = Page.of(
                    records.stream(),
                    limit,
                    AuditRecord::number,
                    record -> visibleEntry(request.caller(), tokens.complete(record)));
            return ApiResponse.ok(new AuditList(page.elements(), page.next()));
        });
    }

    /** Filters the record, because role rules contain key names. */
    private static AuditEntry visibleEntry(AuthenticatedCaller caller, AuditRecord record) {
        boolean names = record.target().startsWith("role ")
                && !caller.isAllowed(Action.READ, new Resource(Resource.ResourceType.CONFIG, ""));
        // The transition of a rollout may name a key that its record does not list.
        String namespace = record.target().startsWith("rollout ") ? record.configuration() : null;
        boolean keys = namespace != null && !caller.isAllowed(Action.READ, Resource.namespace(namespace));
        JsonObject json = Objects.requireNonNull(visibleRecord(caller, record)).json();
        String path = json.getString(AuditRecord.PATH);
        boolean locks = path != null && !caller.isAllowed(Action.READ, Resource.path(path));
        if (locks) {
            json.remove(AuditRecord.PATH);
        }
        if (names || keys || locks) {
            json.put("detail", "");
        }
        json.getMap().replaceAll((name, value) -> value instanceof JsonArray array ? array.getList() : value);
        return MessageReader.response(json.getMap(), AuditEntry.class);
    }

    /** Returns the part of a record about namespaces, keys, locks or znodes that the caller may see, or null. */
    private static @Nullable AuditRecord visibleRecord(AuthenticatedCaller caller, AuditRecord record) {
        String name = record.configuration();
        if (name == null) {
            Resource denied = DeniedWriteAuditor.deniedResource(record);
            return denied == null || caller.isAllowed(Action.READ, denied) ? record : null;
        }
        Resource about = new Resource(Resource.ResourceType.CONFIG, name);
        boolean known = name.contains("/") ? caller.isAllowed(Action.READ, about) : caller.canReadAnyUnder(about);
        return known || name.endsWith("/")
                ? record.filterKeys(
                        key -> caller.isAllowed(Action.READ, new Resource(Resource.ResourceType.CONFIG, key)))
                : null;
    }
}
