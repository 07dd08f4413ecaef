package io.latchkey.server.audit;

import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.namespace.NamespaceMetadataWrite;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.RequestOrigin;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Audits key reads in the namespaces that enable it. The audit log gets at most one record per hour for the same
 * reader, address and channel. All keys that a reader first reads within one minute share a record. Thread-safe.
 */
public final class ReadAuditor {
    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);
    /** The maximum number of keys tracked per hour. Beyond it, only the namespace is recorded. */
    private static final int KEYS_MAX = 50_000;

    private static final int READS_MAX = 2 * KEYS_MAX;

    /** The maximum number of reads in one transaction, which keeps it under the size limit. */
    private static final int BATCH_MAX = 500;

    private final LongSupplier nanos;
    private final Set<Read> known = ConcurrentHashMap.newKeySet();
    private final Queue<Read> pending = new ConcurrentLinkedQueue<>();
    private final AtomicInteger pendingCount = new AtomicInteger();
    private final AtomicBoolean overflow = new AtomicBoolean();
    private final AtomicLong sinceNanos;
    private volatile AuditedNamespaces marked = new AuditedNamespaces(null, null, Set.of());

    /** @param key empty for all keys that the reader may read */
    private record Read(Reader reader, String key) {}

    private record Reader(
            String principal, String entryPoint, RequestOrigin origin, String namespace, boolean allowed) {
        /** @param key empty for the namespace */
        JsonObject audit(String key, String detail) {
            Resource target = key.isEmpty() ? Resource.namespace(namespace) : Resource.key(namespace, key);
            return AuditRecord.buildFields(by(), "read", target.toString(), result(), detail);
        }

        JsonObject audit(List<String> keys) {
            return keys.size() == 1
                    ? audit(keys.get(0), "")
                    : AuditRecord.buildFields(by(), "read", namespace, keys).put("result", result());
        }

        private RequestAttribution by() {
            return new RequestAttribution(principal, entryPoint, origin);
        }

        private String result() {
            return allowed ? "done" : "refused";
        }
    }

    /**
     * @param settings the parent znode of all namespace settings, whose identity changes with any change under it
     * @param archive the same for deleted namespaces
     */
    private record AuditedNamespaces(
            @Nullable ZNode settings, @Nullable ZNode archive, Set<String> namespaces) {}

    /** @param nanos a clock like {@link System#nanoTime} */
    ReadAuditor(LongSupplier nanos) {
        this.nanos = nanos;
        this.sinceNanos = new AtomicLong(nanos.getAsLong());
    }

    /** Returns the current period. When it changes, all reads are recorded again. */
    public long hour() {
        return sinceNanos.get();
    }

    /**
     * Records an attempt to read a value.
     *
     * @param target a key, or a namespace for all of its readable keys
     * @param allowed whether the read was permitted
     */
    public void recordRead(DataTree tree, Resource target, boolean allowed, Supplier<RequestAttribution> by) {
        int slash = target.name().indexOf('/');
        String namespace = slash < 0 ? target.name() : target.name().substring(0, slash);
        if (target.kind() == Resource.ResourceType.CONFIG && isAudited(tree, namespace)) {
            RequestAttribution attribution = by.get();
            RequestOrigin origin = new RequestOrigin(
                    attribution.address(),
                    attribution.origin().channel(),
                    ""); // Client-supplied details may differ on each request.
            Reader reader = new Reader(attribution.principal(), attribution.entryPoint(), origin, namespace, allowed);
            add(new Read(
                    reader,
                    slash < 0 || target.isNamespaceRecord() ? "" : target.name().substring(slash + 1)));
        }
    }

    private boolean isAudited(DataTree tree, String namespace) {
        return audited(tree).contains(namespace);
    }

    /**
     * Returns the namespaces that audit reads. The history and drafts of a deleted namespace stay readable, even if it
     * is created again, so its setting applies for as long as it is archived.
     */
    @SuppressWarnings("ReferenceEquality") // An unchanged subtree is the same object.
    public Set<String> audited(DataTree tree) {
        ZNode settings = tree.node(NamespaceSettings.ROOT);
        ZNode archive = tree.node(NamespaceMetadataWrite.ROOT);
        AuditedNamespaces last = marked;
        if (last.settings() != settings || last.archive() != archive) {
            Set<String> names = new HashSet<>(settings == null ? Set.of() : settings.childNames());
            names.removeIf(name -> !NamespaceSettings.of(tree, name).auditReads());
            for (String name : archive == null ? List.<String>of() : archive.childNames()) {
                if (NamespaceMetadataWrite.archivedSettings(tree, name).auditReads()) {
                    names.add(name);
                }
            }
            last = new AuditedNamespaces(settings, archive, Set.copyOf(names));
            marked = last;
        }
        return last.namespaces();
    }

    private void add(Read read) {
        if (known.contains(read)) {
            return; // The common case.
        }
        int all = known.size();
        Read kept = all < KEYS_MAX ? read : new Read(read.reader(), "");
        if (all >= READS_MAX) {
            overflow.set(true);
        } else if (known.add(kept)) {
            enqueue(kept);
        }
    }

    private void enqueue(Read read) {
        if (pendingCount.incrementAndGet() > READS_MAX) {
            pendingCount.decrementAndGet();
            overflow.set(true);
        } else {
            pending.add(read);
        }
    }

    /** Writes the pending reads. Call once a minute on the view's event loop. */
    Future<?> audit(LocalTreeView view) {
        long now = nanos.getAsLong();
        long since = sinceNanos.get();
        if (now - since >= HOUR_NANOS && sinceNanos.compareAndSet(since, now)) {
            known.clear();
        }
        List<Read> reads = new ArrayList<>();
        for (Read read = pending.poll(); read != null; read = pending.poll()) {
            pendingCount.decrementAndGet();
            reads.add(read);
        }
        return write(view, reads, overflow.getAndSet(false));
    }

    /** Writes the reads in batches. Those that cannot be written are retried at the next flush. */
    private Future<?> write(LocalTreeView view, List<Read> reads, boolean overflowed) {
        int count = Math.min(reads.size(), BATCH_MAX);
        List<JsonObject> records = records(reads.subList(0, count));
        if (overflowed) {
            records.add(
                    AuditRecord.buildFields(RequestAttribution.SERVER, "read", "config:", "more than can be told", ""));
        }
        if (records.isEmpty()) {
            return Future.succeededFuture();
        }
        return AuditEventRecorder.add(view, records)
                .onFailure(e -> {
                    reads.forEach(this::enqueue);
                    overflow.compareAndSet(false, overflowed);
                })
                .compose(written -> write(view, reads.subList(count, reads.size()), false));
    }

    private static List<JsonObject> records(List<Read> reads) {
        Map<Reader, List<String>> keys = new LinkedHashMap<>();
        List<JsonObject> records = new ArrayList<>();
        for (Read read : reads) {
            if (read.key().isEmpty()) {
                records.add(read.reader().audit("", "all keys"));
            } else {
                keys.computeIfAbsent(read.reader(), reader -> new ArrayList<>()).add(read.key());
            }
        }
        keys.forEach(
                (reader, names) -> AuditRecord.partitionKeys(names).forEach(part -> records.add(reader.audit(part))));
        return records;
    }
}
