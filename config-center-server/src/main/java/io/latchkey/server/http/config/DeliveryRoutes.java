package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.LostKeys;
import io.latchkey.server.api.delivery.Delivery;
import io.latchkey.server.api.delivery.DeliveryClient;
import io.latchkey.server.api.delivery.DeliveryCounts;
import io.latchkey.server.api.delivery.DeliveryRequest;
import io.latchkey.server.api.delivery.SubscriberList;
import io.latchkey.server.api.delivery.Verdict;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyChangeIndex;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryReport;
import io.latchkey.server.delivery.DeliveryState;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.DeliveryVerdict;
import io.latchkey.server.delivery.GrayOverlay;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.LastChange;
import io.latchkey.server.delivery.SubscriberEntry;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Endpoints that report whether a change has reached the applications. */
public final class DeliveryRoutes {
    private static final String ZXID = "zxid";
    private static final String KNOWN = "known";
    private static final String WAIT_MS = "waitMs";
    private static final int WAIT_MS_MAX = 60_000;
    private static final int POLL_INTERVAL_MS = 20;

    private final HttpLoopContext loop;
    private final DeliveryTable deliveries;
    private final LongSupplier nanoClock;
    private final ReconnectWindow reconnects;

    public DeliveryRoutes(HttpLoopContext loop) {
        this(loop, System::nanoTime);
    }

    /** @param nanoClock a clock like {@link System#nanoTime} */
    DeliveryRoutes(HttpLoopContext loop, LongSupplier nanoClock) {
        this.loop = loop;
        this.nanoClock = nanoClock;
        this.reconnects = new ReconnectWindow(loop.view(), nanoClock);
        this.deliveries = loop.dependencies().deliveries();
    }

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(
                        ConfigRoutes.NAMESPACE + "/delivery",
                        RequiredPermission.someKeys(),
                        this::ofChange,
                        ZXID,
                        ApiRequest.KEY,
                        KNOWN,
                        WAIT_MS),
                Endpoint.of(
                                POST,
                                ConfigRoutes.NAMESPACE + "/delivery",
                                RequiredPermission.someKeys(),
                                this::ofKeys,
                                HttpLoopContext.CONSISTENCY,
                                KNOWN,
                                WAIT_MS)
                        .withBody(RequestBodyType.VALUES),
                Endpoint.read(ConfigRoutes.NAMESPACE + "/clients", RequiredPermission.someKeys(), this::subscribers));
    }

    private void ofChange(ApiRequest request) {
        String namespace = request.namespace();
        long zxid = request.query(ZXID, 0L, "a zxid from a write response");
        String key = request.query(ApiRequest.KEY);
        respondOnChange(request, config -> {
            if (key != null) {
                return report(
                        request,
                        config,
                        DeliverySubject.ofKeys(config, request.caller(), namespace, List.of(key), List.of(), zxid),
                        false);
            }
            List<KeyChange> changed = KeyChangeIndex.changedBy(config, namespace, zxid);
            if (changed.isEmpty() && zxid != 0) {
                throw ProblemException.notFound("zxid " + zxid + " is not a change to namespace '" + namespace
                        + "', or all of its keys have been overwritten since");
            }
            List<KeyChange> readable = changed.stream()
                    .filter(change -> request.caller().canReadKey(change.key()))
                    .toList();
            return report(request, config, DeliverySubject.of(readable), zxid == 0);
        });
    }

    /** Uses POST only because the keys of a command may not fit in a URL. */
    private void ofKeys(ApiRequest request) {
        String namespace = request.namespace();
        DeliveryRequest body = request.body(DeliveryRequest.class);
        int gray = body.gray();
        List<String> named = body.keys();
        List<Integer> releases = body.releases().stream().distinct().toList();
        long zxid = body.zxid() == null ? 0 : zxid(body.zxid());
        AuthenticatedCaller caller = request.caller();
        respondOnChange(request, config -> {
            if (gray != 0) {
                return report(request, config, DeliverySubject.ofGray(config, caller, namespace, gray), false);
            }
            List<String> keys = named.isEmpty() && releases.isEmpty() ? allKeys(config, namespace) : named;
            return report(
                    request, config, DeliverySubject.ofKeys(config, caller, namespace, keys, releases, zxid), false);
        });
    }

    /** Includes the deleted keys that the history retains. */
    private List<String> allKeys(ConfigTree config, String namespace) {
        return KeyChangeIndex.latest(config, namespace).stream()
                .map(change -> change.key().key())
                .toList();
    }

    private static long zxid(String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw ProblemException.badRequest("\"zxid\" must be a zxid from a write response, but is '" + text + "'");
        }
    }

    /** Responds immediately, unless the caller already has the current report and asks to wait for a change. */
    private void respondOnChange(ApiRequest request, Function<ConfigTree, Delivery> report) {
        int waitMs = request.query(WAIT_MS, 0, 0, WAIT_MS_MAX);
        if (waitMs == 0 || !revision().equals(request.query(KNOWN))) {
            respond(request, report);
            return;
        }
        Vertx vertx = request.context().vertx();
        String known = revision();
        long end = nanoClock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        long look = vertx.setPeriodic(POLL_INTERVAL_MS, timer -> {
            if (!known.equals(revision()) || nanoClock.getAsLong() - end >= 0) {
                vertx.cancelTimer(timer);
                respond(request, report);
            }
        });
        RequestLimiter.onComplete(request.context(), () -> vertx.cancelTimer(look));
    }

    private String revision() {
        return Long.toString(deliveries.revision());
    }

    private void respond(ApiRequest request, Function<ConfigTree, Delivery> report) {
        String namespace = request.namespace();

        loop.readDeliveryStatus(request, tree -> {
            ConfigTree config = new ConfigTree(tree);
            if (!config.hasNamespace(namespace)
                    && deliveries.of(tree, namespace).isEmpty()) {
                throw ConfigRoutes.namespaceNotFound(namespace);
            }
            return ApiResponse.ok(report.apply(config));
        });
    }

    /** Lists a namespace's subscribers and whether each is up to date. */
    private void subscribers(ApiRequest request) {
        String namespace = request.namespace();
        loop.readDeliveryStatus(request, tree -> {
            DeliveryReport report = current(loop, ConfigRoutes.requireNamespace(tree, namespace), namespace);
            return ApiResponse.ok(new SubscriberList(
                    namespace,
                    counts(report),
                    deliveries.anonymous().count(namespace),
                    clients(loop, request.caller(), namespace, report)));
        });
    }

    /** Reports on the current values of all keys. */
    static DeliveryReport current(HttpLoopContext loop, ConfigTree config, String namespace) {
        ReleaseStore releases = ReleaseStore.of(config.tree(), namespace);
        DeliveryQuery requested = DeliveryQuery.of(
                config.tree(),
                namespace,
                subscriber -> lastChange(releases, subscriber),
                key -> GrayOverlay.published(config, new ConfigKey(namespace, key)));
        return DeliveryReport.of(loop.dependencies().deliveries().of(config.tree(), namespace), requested);
    }

    private static LastChange lastChange(ReleaseStore releases, ConfigSubscriber subscriber) {
        // Even without a release, an instance whose values are withheld must not count as current.
        return releases.before(releases.newest() + 1)
                .filter(release -> release.items().stream().anyMatch(item -> subscriber.subscribesTo(item.key())))
                .findFirst()
                .map(last -> new LastChange(last.zxid(), last.timeMs()))
                .orElse(LastChange.UNKNOWN);
    }

    /** @param withLost whether to include the instances with lost keys, whichever keys they subscribe to */
    private Delivery report(ApiRequest request, ConfigTree config, DeliverySubject subject, boolean withLost) {
        String known = revision(); // Read the revision before the table, so that no update is missed.
        String namespace = request.namespace();
        AuthenticatedCaller caller = request.caller();
        List<KeyChange> changed = subject.changes();
        Map<String, KeyChange> byKey = new HashMap<>();
        changed.forEach(change -> byKey.put(change.key().key(), change));
        DeliveryQuery requested = DeliveryQuery.of(
                config.tree(),
                namespace,
                subscriber -> newest(changed, subscriber::subscribesTo)
                        .map(last -> new LastChange(Math.max(1, last.zxid()), last.timeMs()))
                        .orElse(null),
                byKey::get);
        DeliveryReport report = DeliveryReport.of(
                deliveries.of(config.tree(), namespace).stream()
                        .filter(entry -> subject.audience().test(entry.subscriber()))
                        .toList(),
                requested,
                // An instance whose values are withheld has acknowledged nothing, and may be denied these very keys.
                entry -> (entry.receipt().zxid() == 0
                                && byKey.keySet().stream().anyMatch(entry.subscriber()::isUnderPrefix))
                        || (withLost && !entry.receipt().lostKeys().isEmpty()));
        Verdict verdict = subject.superseded()
                ? Verdict.SUPERSEDED
                : DeliveryVerdict.of(
                        report,
                        subscriber -> subscriber.isDenied(caller.policy()),
                        reconnects.hasElapsed(config.tree(), namespace),
                        loop.wallClockMs());
        Optional<Revision> last = newest(changed, key -> true);
        return new Delivery(
                namespace,
                known,
                verdict,
                ApiJson.zxid(last.map(Revision::zxid).orElse(0L)),
                last.map(each -> new Delivery.Origin(each.author(), each.comment(), each.timeMs()))
                        .orElse(null),
                ApiJson.list(
                        changed,
                        each -> new Delivery.Key(
                                each.key().key(),
                                each.revision().version(),
                                each.revision().kind().name())),
                deliveries.anonymous().count(namespace),
                counts(report),
                new Delivery.Latency(report.latency(0.5), report.latency(0.99), report.latency(1)),
                clients(loop, caller, namespace, report));
    }

    private static Optional<Revision> newest(List<KeyChange> changes, Predicate<String> keys) {
        return changes.stream()
                .filter(change -> keys.test(change.key().key()))
                .map(KeyChange::revision)
                .max(Comparator.comparingLong(Revision::zxid));
    }

    static DeliveryCounts counts(DeliveryReport report) {
        return new DeliveryCounts(
                report.count(DeliveryState.OFFLINE),
                report.count(DeliveryState.PENDING),
                report.count(DeliveryState.REFUSED),
                report.count(DeliveryState.RESTART),
                report.count(DeliveryState.OVERRIDDEN),
                report.count(DeliveryState.GRAY),
                report.count(DeliveryState.UNCONFIRMED),
                report.count(DeliveryState.APPLIED));
    }

    static List<DeliveryClient> clients(
            HttpLoopContext loop, AuthenticatedCaller caller, String namespace, DeliveryReport report) {
        List<GrayRelease> gray = GrayReleaseStore.read(loop.view().tree(), namespace).stream()
                .filter(release -> release.items().stream()
                        .anyMatch(
                                item -> caller.canReadKey(namespace, item.key().key())))
                .toList();
        return report.clients().stream()
                .filter(client -> caller.canReadAnyUnder(followed(client.known().subscriber())))
                .map(client -> describe(loop, caller, namespace, client, gray))
                .toList();
    }

    static Resource followed(ConfigSubscriber subscriber) {
        return subscriber.prefix().isEmpty()
                ? Resource.namespace(subscriber.namespace())
                : Resource.key(subscriber.namespace(), subscriber.prefix());
    }

    private static List<DeliveryClient.Remark> remarks(
            ConfigReader reader, AuthenticatedCaller caller, String namespace, List<DeliveryRemark> all) {
        return ApiJson.list(
                all.stream().filter(each -> caller.canReadKey(namespace, each.key())),
                each -> new DeliveryClient.Remark(
                        each.key(), each.version(), reader.quote(namespace, each.key(), each.reason())));
    }

    private static DeliveryClient describe(
            HttpLoopContext loop,
            AuthenticatedCaller caller,
            String namespace,
            DeliveryReport.ClientStatus client,
            List<GrayRelease> gray) {
        ConfigSubscriber subscriber = client.known().subscriber();
        ConfigReader reader = loop.reader(loop.view().tree(), caller);
        List<DeliveryClient.GrayValue> grayValues = new ArrayList<>();
        client.gray().forEach((key, release) -> {
            if (caller.canReadKey(namespace, key)) {
                int rollout = gray.stream()
                        .filter(each -> each.number() == release)
                        .mapToInt(GrayRelease::rollout)
                        .findAny()
                        .orElse(0);
                grayValues.add(new DeliveryClient.GrayValue(key, release, rollout));
            }
        });
        int server = client.known().server();
        return new DeliveryClient(
                subscriber.application(),
                subscriber.instance(),
                subscriber.identity().name(),
                subscriber.address(),
                server == 0 ? loop.view().state().serverId() : server,
                subscriber.labels(),
                subscriber.prefix(),
                client.state().name().toLowerCase(Locale.ROOT),
                client.sinceMs(),
                ApiJson.zxid(client.known().receipt().zxid()),
                remarks(reader, caller, namespace, client.refused()),
                remarks(reader, caller, namespace, client.others()),
                remarks(reader, caller, namespace, client.unconfirmed()),
                remarks(reader, caller, namespace, client.unread()),
                grayValues,
                ApiJson.list(gray.stream().filter(release -> release.appliesTo(subscriber)), GrayRelease::number),
                client.incomplete(),
                staleReason(caller, namespace, client.known()));
    }

    private static String staleReason(AuthenticatedCaller caller, String namespace, SubscriberEntry known) {
        List<String> lost = known.receipt().lostKeys();
        if (!lost.isEmpty()) {
            List<String> readable = lost.stream()
                    .filter(key -> caller.canReadKey(namespace, key))
                    .toList();
            return LostKeys.describe(namespace, readable) + ", or restart the instance without its local snapshot";
        }
        return known.receipt().zxid() == 0 && known.subscriber().isDenied(caller.policy())
                ? "it lacks read permission and keeps its previous values"
                : "";
    }
}
