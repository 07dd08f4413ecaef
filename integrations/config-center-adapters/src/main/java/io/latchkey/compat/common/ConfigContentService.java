package io.latchkey.compat.common;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.common.ExpansionQueue;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.common.WorkerThrottle;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyChangeIndex;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.format.SyntaxValidator;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.GrayOverlay;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestCredential;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.http.support.SharedEncodings;
import io.latchkey.server.replica.NotServingException;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The adapters' access to the configuration: content by namespace, and change notifications. Confined to the event
 * loop.
 */
public final class ConfigContentService {
    /** The longest long poll. By default, Envoy returns 504 after 15 s, OpenShift after 30 s and HAProxy after 50 s. */
    public static final int POLL_MS_MAX = 12_000;

    /** Beyond this many changes, they are not examined individually. */
    private static final int CHANGES_MAX = 1_000;

    /** Bounds the cached results, because clients choose what they request. */
    private static final int CACHE_SIZE_MAX = 1_000;

    private static final int GRAY_VARIANTS_MAX = 4;

    private static final long TIDY_MS = TimeUnit.SECONDS.toMillis(15);

    /** The values exist as strings, while they are decoded or hashed, and as the response body. */
    private static final int COPIES = 4;

    private static final int KEY_BYTES = 100;

    private final HttpLoopContext loop;
    private final LongPollRegistry waits;
    private final WorkerThrottle workers;
    public final PollingClients polling;
    public final SharedEncodings<ApiResponse> responses = new SharedEncodings<>(
            response -> response.body() == null ? 0 : response.body().length());
    public final SharedEncodings<Buffer> encodings = new SharedEncodings<>(Buffer::length);
    private final RateLimitedLogger log = new RateLimitedLogger(ConfigContentService.class);
    private final AccessStore access = new AccessStore();
    private final GrayReleaseStore grayReleases = new GrayReleaseStore();
    private final PropertyFlattener reader = new PropertyFlattener();
    /** The documents of whole namespaces by gray values, for clients that may read everything. */
    private final Cache<ZNode, Map<Map<String, KeyChange>, List<PropertyDocument>>> namespaceDocuments =
            Caffeine.newBuilder()
                    .weakKeys()
                    .softValues()
                    .executor(Runnable::run)
                    .build();

    private final Cache<byte[], String> md5s = Caffeine.newBuilder()
            .weakKeys()
            .softValues()
            .executor(Runnable::run)
            .build();

    /** The last change of each namespace, cached until something under this znode changes. */
    private final Map<String, Long> changed = new HashMap<>();

    /** The keys changed since a zxid. Most clients have the same zxid and poll at the same time. */
    private final Map<Since, Optional<List<String>>> changedKeys = new HashMap<>();

    /** Weak, because an outdated subtree would retain purged history until the next poll. */
    private WeakReference<@Nullable ZNode> changedUnder = new WeakReference<>(null);

    private boolean closed;

    private record Since(String namespace, long zxid) {}

    /** @param polling shared by all event loops */
    public ConfigContentService(Vertx vertx, HttpLoopContext loop, PollingClients polling) {
        this.loop = loop;
        this.polling = polling;
        this.workers = new WorkerThrottle(vertx);
        this.waits = new LongPollRegistry(vertx, loop.view(), loop.reads());
        vertx.setPeriodic(TIDY_MS, ignored -> polling.evictIdle());
    }

    /**
     * Completes all long polls at shutdown, because a client whose connection drops may treat its configuration as
     * deleted.
     */
    public void close() {
        closed = true;
        waits.close();
    }

    /** Returns a tree with everything committed so far, so that no client stays on an old value. */
    public Future<DataTree> syncedTree() {
        return loop.awaitCondition(() -> loop.view().state().serving())
                .compose(serving -> loop.withTimeout(loop.view().sync()))
                .recover(
                        failure -> failure instanceof NotServingException ? syncedTree() : Future.failedFuture(failure))
                .compose(_ -> inTurn());
    }

    /** These protocols only notify their clients, which then all fetch the values at once. */
    private Future<DataTree> inTurn() {
        return shown(closed ? Future.succeededFuture() : loop.view().fanOut().turn());
    }

    /**
     * Returns the local tree without a sync, for a client that has already received {@link #syncedTree} from this server
     * and is notified of all later changes.
     */
    public Future<DataTree> localTree() {
        return loop.view().state().serving()
                ? loop.withTimeout(loop.reads().tree()).compose(_ -> inTurn())
                : syncedTree();
    }

    /**
     * Like {@link #syncedTree}, for a client that must not get an error. Without a leader, it returns the local tree if
     * that is at least as new as the client's data.
     *
     * @param known the last change that the client knows
     */
    public Future<DataTree> syncedTreeOrLocal(long known) {
        return syncedTree()
                .recover(failure -> loop.latest().zxid() >= known && known > 0
                        ? Future.succeededFuture(loop.latest())
                        : Future.failedFuture(failure));
    }

    /**
     * Returns the tree once a change makes {@code over} true or the timeout elapses. Fails if the
     * credential is revoked.
     *
     * @param names namespace names, each also matching names that continue with {@code -}
     */
    public Future<DataTree> awaitChange(ApiRequest request, Set<String> names, Predicate<DataTree> over, long waitMs) {
        if (waitMs > 0) {
            RequestLimiter.beginWaiting(request.context());
        }
        return shown(waits.until(end -> RequestLimiter.onComplete(request.context(), end), names, over, waitMs))
                .map(tree -> {
                    RequestCredential.of(request.context()).requireValid();
                    return tree;
                });
    }

    /**
     * Waits without a timeout, for a client that has no pending response.
     *
     * @param end receives the action that ends the wait on a disconnect
     */
    public Future<DataTree> awaitChange(Consumer<Runnable> end, Set<String> names, Predicate<DataTree> over) {
        return shown(waits.until(end, names, over, LongPollRegistry.FOREVER));
    }

    private Future<DataTree> shown(Future<Void> change) {
        return change.map(done -> {
            DataTree tree = loop.latest();
            loop.reads().beforeExpose(tree.zxid());
            return tree;
        });
    }

    /**
     * Builds a response from all values of these namespaces on a worker thread, once its memory is available. The
     * protocols of Spring and Apollo have no pagination, so it fails if it exceeds the {@link ExpansionBudget}. The work may
     * run more than once. It must not capture copies of values, which would not be charged while it waits.
     */
    public <T> Future<T> compute(Collection<ClientNamespaceView> namespaces, Callable<T> work) {
        long bytes = namespaces.stream()
                .mapToLong(namespace -> namespace.valueBytes() + KEY_BYTES * namespace.keyCount())
                .sum();
        String client =
                namespaces.stream().map(ClientNamespaceView::name).findFirst().orElse("");
        return expand(client, bytes, () -> {
            ExpansionBudget.charge(2 * bytes);
            return work.call();
        });
    }

    /**
     * Like {@link #compute(Collection, Callable)}, for a response with a part of a namespace.
     *
     * @param keys an upper bound for the number of keys or versions that the work lists
     * @param valueBytes an upper bound for the total length of the values in the response
     */
    public <T> Future<T> compute(long keys, long valueBytes, Callable<T> work) {
        return expand("", valueBytes + KEY_BYTES * keys, work);
    }

    private <T> Future<T> expand(String client, long bytes, Callable<T> work) {
        ExpansionQueue.Job job =
                new ExpansionQueue.Job(client, loop.view().tree().memoryBytes(), COPIES * bytes, 0);
        return closed
                ? computeNow(job, work)
                : loop.expansions().run(loop.view().vertx(), job, workers::run, work);
    }

    /** A server that is stopping must respond immediately. */
    private <T> Future<T> computeNow(ExpansionQueue.Job job, Callable<T> work) {
        long limit = loop.cluster().status().capacity().budget().expansion(job.dataBytes());
        try {
            return Future.succeededFuture(ExpansionBudget.within(limit, work::call));
        } catch (Exception e) {
            return Future.failedFuture(e);
        }
    }

    /** Logs a problem that the response does not report. */
    public void warn(Throwable problem) {
        log.warn("kept", "watching clients keep their previous values: " + problem.getMessage());
    }

    /** Returns the maximum length of one value. */
    public long valueBytesMax() {
        return loop.config().limits().valueBytesMax();
    }

    /** Returns the maximum total length of the values in one page of a list. */
    public long pageBytesMax() {
        return loop.config().limits().responseBytesMax();
    }

    /**
     * Returns the last transaction that changed a namespace, including for only some clients, or 0 if there is none.
     */
    public long changedAt(DataTree tree, String namespace) {
        return known(tree, namespace, () -> {
            ReleaseStore releases = ReleaseStore.of(tree, namespace);
            Release newest = releases.get(releases.newest());
            ZNode node = new ConfigTree(tree).namespaceNode(namespace);
            long begun = node == null ? 0 : Math.max(1, node.czxid()); // Imported data has no release yet.
            return Math.max(newest == null ? begun : newest.zxid(), GrayReleaseStore.changedAt(tree, namespace));
        });
    }

    /**
     * Returns whether a publication or rollback after the transaction affected one of these keys or any gray release.
     * Returns true if in doubt.
     */
    public boolean hasChanged(DataTree tree, String namespace, long since, Predicate<String> concerned) {
        return changedAt(tree, namespace) > since
                && changedKeys(tree, namespace, since)
                        .map(keys -> keys.stream().anyMatch(concerned))
                        .orElse(true);
    }

    /**
     * Returns the keys changed after a transaction. Empty if they cannot be determined or a gray release has changed.
     */
    public Optional<List<String>> changedKeys(DataTree tree, String namespace, long since) {
        return changedAt(tree, namespace) < since
                ? Optional.empty() // The namespace was deleted.
                : changedKeys.computeIfAbsent(new Since(namespace, since), unknown -> changedKeys(tree, unknown));
    }

    private Optional<List<String>> changedKeys(DataTree tree, Since since) {
        return GrayReleaseStore.changedAt(tree, since.namespace()) > since.zxid()
                ? Optional.empty()
                : KeyChangeIndex.changesAfter(new ConfigTree(tree), since.namespace(), since.zxid(), CHANGES_MAX)
                        .map(all ->
                                all.stream().map(change -> change.key().key()).toList());
    }

    /** Returns the last change to an application's namespace, or to any whose name continues with {@code -}. */
    public long changedAtAny(DataTree tree, String application) {
        return known(tree, application + "/", () -> {
            long last = changedAt(tree, application);
            ZNode all = tree.node("/config");
            if (all != null) {
                for (String namespace : all.childNames()) {
                    if (namespace.startsWith(application + "-")) {
                        last = Math.max(last, changedAt(tree, namespace));
                    }
                }
            }
            return last;
        });
    }

    private long known(DataTree tree, String name, LongSupplier look) {
        ZNode now = tree.node("/latchkey");
        boolean unchanged = now != null && changedUnder.refersTo(now);
        if (!unchanged || changed.size() >= CACHE_SIZE_MAX || changedKeys.size() >= CACHE_SIZE_MAX) {
            changed.clear();
            changedKeys.clear();
            changedUnder = new WeakReference<>(now);
        }
        Long known = changed.get(name);
        if (known == null) {
            known = look.getAsLong();
            changed.put(name, known);
        }
        return known;
    }

    /** Returns a client that has been waiting, with its current permissions. */
    public ClientDescriptor reauthorize(ClientDescriptor requester, DataTree tree) {
        AuthenticatedCaller now = requester.caller().with(access.of(tree));
        return new ClientDescriptor(
                now,
                requester.application(),
                requester.address(),
                requester.labels(),
                requester.listening(),
                requester.identifiedByLabels());
    }

    /** Returns one client's view of a namespace, including its gray values, or null if the namespace does not exist. */
    public @Nullable ClientNamespaceView namespace(DataTree tree, String name, ClientDescriptor requester) {
        ConfigSubscriber subscriber = requester.asSubscriber(name);
        Map<String, KeyChange> gray = new GrayOverlay(grayReleases, subscriber)
                .values(tree, () -> switch (requester.listening()) {
                    case YES -> true;
                    case NO -> false;
                    case IF_POLLING -> polling.isPolling(subscriber);
                });
        return namespace(tree, name, requester, gray);
    }

    /** @param gray the values that replace the published ones */
    public @Nullable ClientNamespaceView namespace(
            DataTree tree, String name, ClientDescriptor requester, Map<String, KeyChange> gray) {
        ZNode node = new ConfigTree(tree).namespaceNode(name);
        return node == null
                ? null
                : new ClientNamespaceView(
                        tree, name, node, reader(tree, requester).bulk(name), gray);
    }

    public ConfigReader reader(DataTree tree, ClientDescriptor requester) {
        return loop.reader(tree, requester.caller());
    }

    /**
     * Returns a namespace's properties in increasing precedence: the files by name, then the plain keys. Thread-safe.
     */
    public List<PropertyDocument> documents(ClientNamespaceView namespace) {
        namespace.reader().requireUnprotected(_ -> true);
        List<PropertyDocument> documents = ExpansionBudget.temporary(
                () -> namespace.reader().canReadAll() ? readShared(namespace) : read(namespace));
        documents.forEach(PropertyDocument::charge); // A response needs this memory even if they were cached.
        return documents;
    }

    private List<PropertyDocument> readShared(ClientNamespaceView namespace) {
        var byGray = namespaceDocuments.get(namespace.node(), _ -> new ConcurrentHashMap<>());
        if (byGray.size() > GRAY_VARIANTS_MAX) {
            byGray.clear();
        }
        return byGray.computeIfAbsent(namespace.gray(), _ -> read(namespace));
    }

    private List<PropertyDocument> read(ClientNamespaceView namespace) {
        return reader.read(namespace, namespace.values());
    }

    /** Returns the properties under a folder, with names relative to it. Thread-safe. */
    public Map<String, Object> propertiesUnder(ClientNamespaceView namespace, String folder) {
        String prefix = folder + "/";
        SortedMap<String, byte[]> values = namespace.values();
        values.keySet().removeIf(key -> !key.startsWith(prefix) && !key.equals(folder + ".properties"));
        List<PropertyDocument> documents = reader.read(namespace, values);
        String dots = prefix.replace('/', '.');
        Map<String, Object> properties = new LinkedHashMap<>();
        PropertyDocument.merged(documents.stream()
                        .filter(PropertyDocument::isUnconditional)
                        .toList())
                .forEach((name, value) ->
                        properties.put(name.startsWith(dots) ? name.substring(dots.length()) : name, value));
        return properties;
    }

    /**
     * Returns the lowercase hexadecimal MD5 of a value as clients see it, decoded as UTF-8 text. Computed once per
     * value in a tree.
     */
    public String md5(byte[] value) {
        return md5s.get(value, unknown -> {
            byte[] text = new String(unknown, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8);
            try {
                return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(text));
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("MD5 is not available", e);
            }
        });
    }

    /**
     * Converts keys to properties. The key {@code pool/max} is the property {@code pool.max}. A key with a file
     * extension, such as {@code pool/sizes.yaml}, is parsed as a file whose properties are under {@code pool}.
     * Thread-safe.
     */
    private static final class PropertyFlattener {
        private static final Pattern ONE_LINE = Pattern.compile("([^\\r\\n]*)[\\r\\n]+");

        /** Parsed files by the identity of their value, which is immutable. */
        private final Cache<byte[], List<PropertyDocument>> files = Caffeine.newBuilder()
                .weakKeys()
                .softValues()
                .executor(Runnable::run)
                .build();

        /** Returns the documents in increasing precedence: the files by name, then the plain keys. */
        List<PropertyDocument> read(ClientNamespaceView namespace, SortedMap<String, byte[]> values) {
            List<PropertyDocument> documents = new ArrayList<>();
            Map<String, Object> plain = new TreeMap<>();
            values.forEach((key, value) -> {
                if (PropertyFileParser.isFile(key)) {
                    List<PropertyDocument> parsed = ExpansionBudget.temporary(
                            () -> files.get(value, unread -> file(namespace.name(), key, unread)));
                    parsed.forEach(PropertyDocument::charge);
                    documents.addAll(parsed);
                    return;
                }
                String text = SyntaxValidator.text(value);
                if (text != null && !PropertyFileParser.isActivationProperty(key.replace('/', '.'))) {
                    plain.put(key.replace('/', '.'), stripTrailingNewline(text));
                }
            });
            documents.add(new PropertyDocument("", Collections.unmodifiableMap(plain), null, List.of(), null));
            return documents;
        }

        /**
         * Strips the line break that {@code echo 5s | latchkey put} leaves, which would make {@code 5s} an invalid
         * duration. Multi-line text is unchanged.
         */
        private static String stripTrailingNewline(String text) {
            Matcher line = ONE_LINE.matcher(text);
            return line.matches() ? line.group(1) : text;
        }

        private static List<PropertyDocument> file(String namespace, String key, byte[] value) {
            try {
                return PropertyFileParser.read(key, value);
            } catch (MalformedFileException e) {
                throw ProblemException.unreadableFile("cannot read '" + namespace + "/" + key + "': " + e.getMessage()
                        + "; correct or delete the key");
            }
        }
    }
}
