package io.latchkey.server.audit;

import io.latchkey.server.config.NamespaceSettings;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Who has read which key, in the namespaces whose people want to know it. The trail gets one record an hour for the
 * same reader, address and way in, however often he reads; all that he has begun to read in a minute is in one. Any
 * thread.
 */
public final class ReadAuditor {
    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);
    /** Of one hour. Beyond that, only the namespace is told. */
    private static final int KEYS_MAX = 50_000;

    private static final int READS_MAX = 2 * KEYS_MAX;

    private final LongSupplier nanos;
    private final Set<Read> known = ConcurrentHashMap.newKeySet();
    private final Queue<Read> untold = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean overflow = new AtomicBoolean();
    private final AtomicLong sinceNanos;
    private volatile Marked marked = new Marked(null, Set.of());

    /** @param key empty for all that the reader may read */
    private record Read(Reader reader, String key) {}

    private record Reader(String who, String door, RequestOrigin origin, String namespace, boolean allowed) {
        /** @param key empty for the namespace */
        JsonObject tell(String key, String detail) {
            Resource target = key.isEmpty() ? Resource.namespace(namespace) : Resource.key(namespace, key);
            return AuditRecord.tell(by(), "read", target.toString(), result(), detail);
        }

        JsonObject tell(List<String> keys) {
            return keys.size() == 1
                    ? tell(keys.get(0), "")
                    : AuditRecord.tell(by(), "read", namespace, keys).put("result", result());
        }

        private RequestAttribution by() {
            return new RequestAttribution(who, door, origin);
        }

        private String result() {
            return allowed ? "done" : "refused";
        }
    }

    /** @param settings of all namespaces: a node is another one when something below it has changed */
    private record Marked(@Nullable ZNode settings, Set<String> namespaces) {}

    /** @param nanos as {@link System#nanoTime} */
    ReadAuditor(LongSupplier nanos) {
        this.nanos = nanos;
        this.sinceNanos = new AtomicLong(nanos.getAsLong());
    }

    /** Changes when everything is to be told again. */
    public long hour() {
        return sinceNanos.get();
    }

    /**
     * Somebody asks for a value.
     *
     * @param target a key; or a namespace, for all that he may read there
     * @param allowed whether he gets it
     */
    public void note(DataTree tree, Resource target, boolean allowed, Supplier<RequestAttribution> by) {
        int slash = target.name().indexOf('/');
        String namespace = slash < 0 ? target.name() : target.name().substring(0, slash);
        if (target.kind() == Resource.Kind.CONFIG && isMarked(tree, namespace)) {
            RequestAttribution who = by.get();
            RequestOrigin origin =
                    new RequestOrigin(who.address(), who.origin().way(), ""); // what clients say may differ each time
            Reader reader = new Reader(who.who(), who.door(), origin, namespace, allowed);
            add(new Read(reader, slash < 0 ? "" : target.name().substring(slash + 1)));
        }
    }

    private boolean isMarked(DataTree tree, String namespace) {
        return isOn(tree) && marked.namespaces().contains(namespace);
    }

    /** Whether there is any namespace whose reads are told. */
    @SuppressWarnings("ReferenceEquality") // a node below which nothing has changed is the same object
    public boolean isOn(DataTree tree) {
        ZNode settings = tree.node(NamespaceSettings.ROOT);
        Marked last = marked;
        if (last.settings() != settings) {
            Set<String> names = new HashSet<>(settings == null ? Set.of() : settings.childNames());
            names.removeIf(name -> !NamespaceSettings.of(tree, name).auditReads());
            last = new Marked(settings, Set.copyOf(names));
            marked = last;
        }
        return !last.namespaces().isEmpty();
    }

    private void add(Read read) {
        if (known.contains(read)) {
            return; // as nearly always
        }
        int all = known.size();
        Read kept = all < KEYS_MAX ? read : new Read(read.reader(), "");
        if (all >= READS_MAX) {
            overflow.set(true);
        } else if (known.add(kept)) {
            untold.add(kept);
        }
    }

    /** Writes what is new. On the view's loop, once a minute. */
    Future<?> tell(LocalTreeView view) {
        long now = nanos.getAsLong();
        long since = sinceNanos.get();
        if (now - since >= HOUR_NANOS && sinceNanos.compareAndSet(since, now)) {
            known.clear();
        }
        List<Read> reads = new ArrayList<>();
        for (Read read = untold.poll(); read != null; read = untold.poll()) {
            reads.add(read);
        }
        List<JsonObject> records = records(reads);
        if (overflow.getAndSet(false)) {
            records.add(AuditRecord.tell(RequestAttribution.SERVER, "read", "config:", "more than can be told", ""));
        }
        return records.isEmpty()
                ? Future.succeededFuture()
                : AuditEventRecorder.add(view, records)
                        .onFailure(e -> untold.addAll(reads)); // the next minute may be better
    }

    private static List<JsonObject> records(List<Read> reads) {
        Map<Reader, List<String>> keys = new LinkedHashMap<>();
        List<JsonObject> records = new ArrayList<>();
        for (Read read : reads) {
            if (read.key().isEmpty()) {
                records.add(read.reader().tell("", "all keys"));
            } else {
                keys.computeIfAbsent(read.reader(), reader -> new ArrayList<>()).add(read.key());
            }
        }
        keys.forEach((reader, names) -> AuditRecord.parts(names).forEach(part -> records.add(reader.tell(part))));
        return records;
    }
}
