package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.config.Signature;
import io.latchkey.server.api.memory.FreeMemoryRequest;
import io.latchkey.server.api.memory.FreedMemory;
import io.latchkey.server.api.memory.MemoryUsage;
import io.latchkey.server.audit.AuditEventRecorder;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.description.DescriptionPurge;
import io.latchkey.server.config.history.EmptyPrefixPurge;
import io.latchkey.server.config.history.HistoryPurge;
import io.latchkey.server.config.history.NamespaceMemory;
import io.latchkey.server.config.history.NamespacePurge;
import io.latchkey.server.config.namespace.NamespaceQuota;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.http.config.ConfigWriteService;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NamespaceUse;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.stream.Stream;

/** Shows what uses the memory of a server, and frees the memory of deleted keys and old versions. */
public record MemoryRoutes(HttpLoopContext loop) {
    private static final String MEMORY = "/api/v1/memory";

    /** The number of namespaces and of znode trees that are listed, largest first. */
    private static final int LISTED_MAX = 100;

    private static final int SCOPE_BYTES_MIN = 64 << 10;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, MEMORY, RequiredPermission.cluster(Action.READ), this::show)
                        .asEssential(),
                Endpoint.of(POST, MEMORY + "/free", RequiredPermission.checkedByHandler(Action.ADMINISTER), this::free)
                        .forAdministrators()
                        .asEssential());
    }

    private void show(ApiRequest request) {
        AuthenticatedCaller caller = request.caller();
        loop.readInBackground(request, tree -> {
            long limit = loop.cluster().dataBytesMax(tree);
            long inNamespaces = tree.namespaceUses().values().stream()
                    .mapToLong(NamespaceUse::memoryBytes)
                    .sum();
            NamespaceQuota quota = NamespaceQuota.of(limit);
            return ApiResponse.ok(new MemoryUsage(
                    loop.engine().status().state().serverId(),
                    loop.cluster().status().capacity().budget().heapBytes(),
                    tree.memoryBytes(),
                    limit,
                    inNamespaces,
                    tree.sessionScopedBytes(),
                    ApiJson.list(largestNamespaces(tree, caller), name -> describe(tree, name, quota)),
                    znodes(tree, caller, inNamespaces),
                    scopes(tree, caller),
                    ApiJson.list(loop.dependencies().ledger().accounts(), MemoryRoutes::describe)));
        });
    }

    private static Stream<String> largestNamespaces(DataTree tree, AuthenticatedCaller caller) {
        return tree.namespaceUses().keySet().stream()
                .filter(name -> caller.canReadAnyUnder(Resource.namespace(name)))
                .sorted(Comparator.comparingLong(
                                (String name) -> -tree.namespaceUse(name).memoryBytes())
                        .thenComparing(Comparator.naturalOrder()))
                .limit(LISTED_MAX);
    }

    private MemoryUsage.Namespace describe(DataTree tree, String namespace, NamespaceQuota quota) {
        NamespaceMemory memory = memory(tree, namespace);
        return new MemoryUsage.Namespace(
                namespace,
                memory.total(),
                (int) (100 * quota.usedFraction(tree, namespace)),
                memory.current(),
                memory.oldVersions(),
                memory.deleted(),
                memory.drafts(),
                memory.grayReleases());
    }

    /** Everything that a deleted namespace has left behind counts as deleted. */
    private NamespaceMemory memory(DataTree tree, String namespace) {
        NamespaceMemory memory =
                NamespaceMemory.of(tree, namespace, loop.dependencies().pending());
        long remains = new NamespacePurge(namespace, loop.dependencies().pending()).bytes(tree);
        return remains == 0 ? memory : memory.asDeleted(remains);
    }

    /** The large scopes of locks and elections that the caller may read, largest first. A root stands for the rest. */
    private static List<MemoryUsage.Scope> scopes(DataTree tree, AuthenticatedCaller caller) {
        Map<String, Long> bytes = new HashMap<>();
        for (String root : List.of("/locks", "/elections")) {
            ZNode node = tree.node(root);
            for (String name : node == null ? List.<String>of() : node.childNames()) {
                String path = root + "/" + name;
                long size = NamespaceMemory.bytes(tree, path);
                bytes.merge(size >= SCOPE_BYTES_MIN ? path : root, size, Long::sum);
            }
        }
        Map<String, Long> minHoldBytes = new HashMap<>();
        for (String path : tree.tombstones()) {
            String scope = ZPath.parent(path);
            while (!bytes.containsKey(scope) && !scope.equals(ZPath.ROOT)) {
                scope = ZPath.parent(scope);
            }
            minHoldBytes.merge(scope, NamespaceMemory.bytes(tree, path), Long::sum);
        }
        return ApiJson.list(
                bytes.entrySet().stream()
                        .filter(each -> each.getValue() >= SCOPE_BYTES_MIN && caller.canRead(each.getKey()))
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .limit(LISTED_MAX),
                scope -> new MemoryUsage.Scope(
                        scope.getKey(), scope.getValue(), minHoldBytes.getOrDefault(scope.getKey(), 0L)));
    }

    /** The top-level znodes, without what is charged to namespaces. */
    private static List<MemoryUsage.Znode> znodes(DataTree tree, AuthenticatedCaller caller, long inNamespaces) {
        long system =
                NamespaceMemory.bytes(tree, ConfigKey.ROOT) + NamespaceMemory.bytes(tree, "/latchkey") - inNamespaces;
        Comparator<MemoryUsage.Znode> bySize =
                Comparator.comparingLong(MemoryUsage.Znode::bytes).thenComparing(MemoryUsage.Znode::path);
        PriorityQueue<MemoryUsage.Znode> largest = new PriorityQueue<>(bySize);
        for (String name : Objects.requireNonNull(tree.node(ZPath.ROOT)).childNames()) {
            String path = ZPath.ROOT + name;
            if (!path.equals(ConfigKey.ROOT) && caller.canRead(path)) {
                largest.add(new MemoryUsage.Znode(
                        path, path.equals("/latchkey") ? system : NamespaceMemory.bytes(tree, path)));
            }
            if (largest.size() > LISTED_MAX) {
                largest.remove();
            }
        }
        return largest.stream().sorted(bySize.reversed()).toList();
    }

    private static MemoryUsage.Account describe(MemoryAccount account) {
        return new MemoryUsage.Account(
                account.name(), account.purpose(), account.used(), account.limit(), account.rejections());
    }

    private void free(ApiRequest request) {
        FreeMemoryRequest body = request.smallBody(FreeMemoryRequest.class);
        boolean all = body.namespace() == null;
        String namespace = Objects.requireNonNullElse(body.namespace(), "");
        String problem = all ? null : ConfigKey.namespaceValidationError(namespace);
        if (problem != null) {
            throw ProblemException.badName("'" + namespace + "' is not a valid namespace name: " + problem);
        }
        boolean oldVersions = body.oldVersions();
        request.require(Action.ADMINISTER, Resource.namespace(namespace));
        loop.requireServing();
        Vertx vertx = request.context().vertx();
        request.respond(loop.withTimeout(loop.view().sync())
                .compose(tree -> {
                    if (!all && !tree.namespaceUses().containsKey(namespace)) {
                        throw ProblemException.notFound("nothing is stored for namespace '" + namespace + "'");
                    }
                    Collection<String> names = all ? tree.namespaceUses().keySet() : List.of(namespace);
                    return vertx.executeBlocking(
                            () -> Purgeable.of(
                                    names,
                                    name -> memory(tree, name),
                                    oldVersions,
                                    all ? 0 : new EmptyPrefixPurge(namespace).bytes(tree)),
                            false);
                })
                .compose(found -> body.dryRun() || found.namespaces().isEmpty()
                        ? Future.succeededFuture(found)
                        : purge(request, all ? "all namespaces" : "config:" + namespace, found, oldVersions)
                                .map(found))
                .map(found -> ApiResponse.ok(new FreedMemory(
                        body.dryRun(),
                        found.deletedBytes() + (oldVersions ? found.oldVersionBytes() : 0),
                        found.deletedBytes(),
                        found.oldVersionBytes(),
                        loop.view().tree().memoryBytes(),
                        loop.cluster().dataBytesMax(loop.view().tree())))));
    }

    /**
     * @param namespaces the namespaces that have something to purge
     * @param emptyPrefixes set only if the request names a namespace, because a ZooKeeper application that stores its
     *     data under {@code /config} may depend on its empty znodes
     */
    private record Purgeable(List<String> namespaces, long deletedBytes, long oldVersionBytes, boolean emptyPrefixes) {
        static Purgeable of(
                Collection<String> names,
                Function<String, NamespaceMemory> memoryOf,
                boolean oldVersions,
                long prefixBytes) {
            List<String> namespaces = new ArrayList<>();
            long deleted = prefixBytes;
            long old = 0;
            for (String name : names) {
                NamespaceMemory memory = memoryOf.apply(name);
                deleted += memory.deleted();
                old += memory.oldVersions();
                // A failed rollout may retain values even if no key has an old version.
                if (memory.deleted() > 0 || prefixBytes > 0 || oldVersions) {
                    namespaces.add(name);
                }
            }
            return new Purgeable(namespaces, deleted, old, prefixBytes > 0);
        }
    }

    private Future<Void> purge(ApiRequest request, String target, Purgeable found, boolean oldVersions) {
        AuthenticatedCaller caller = request.caller();
        String action = oldVersions ? "purge history" : "purge deleted keys";
        Promise<Void> done = Promise.promise();
        Deque<ConfigWrite> remaining = new ArrayDeque<>();
        for (String namespace : found.namespaces()) {
            remaining.add(new HistoryPurge(namespace, oldVersions));
            if (oldVersions) {
                remaining.add(loop.dependencies().pending().retainedValuesPurge(namespace));
            }
            remaining.add(new DescriptionPurge(namespace, loop.dependencies().pending()));
            if (found.emptyPrefixes()) {
                remaining.add(new EmptyPrefixPurge(namespace));
            }
            remaining.add(new NamespacePurge(namespace, loop.dependencies().pending()));
        }
        AuditEventRecorder.add(loop.view(), caller.attribution(), action, target, "begun")
                .onSuccess(recorded -> purgeNext(request, remaining, done))
                .onFailure(done::fail);
        return done.future()
                .onSuccess(purged -> AuditEventRecorder.add(loop.view(), caller.attribution(), action, target, "done"));
    }

    /** Runs one transaction at a time, so that other writes are not delayed. */
    private void purgeNext(ApiRequest request, Deque<ConfigWrite> remaining, Promise<Void> done) {
        ConfigWrite purge = remaining.peek();
        if (purge == null) {
            done.complete();
            return;
        }
        Future.succeededFuture()
                .compose(start -> new ConfigWriteService(loop)
                        .perform(request, ConfigWriteService.provenance(request, Signature.NONE), purge))
                .onFailure(done::fail)
                .onSuccess(step -> {
                    if (step.after().tree().zxid() == step.before().tree().zxid()) {
                        remaining.remove();
                    }
                    purgeNext(request, remaining, done);
                });
    }
}
