package io.latchkey.server.zk.authz;

import io.latchkey.server.audit.ReadAuditor;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Audits reads in the namespaces that enable it. Confined to one event loop. It remembers what it has reported,
 * because clients read the same keys thousands of times per second.
 */
public final class ReadAuditCache {
    private static final int REPORTED_MAX = 10_000;

    private final @Nullable ReadAuditor reads;
    private final Set<ReportedRead> reported = new HashSet<>();
    private long hour;
    private @Nullable DataTree tree;
    /** The audited namespaces of that tree. */
    private Set<String> namespaces = Set.of();

    /** @param signIns null if authentication is disabled, in which case no reader is known */
    public ReadAuditCache(@Nullable PasswordChecker signIns) {
        this.reads = signIns == null ? null : signIns.audit().reads();
    }

    /** Each authentication creates a new caller, and comparing the IDs would be slower. */
    private record ReportedRead(Caller caller, String path, boolean allowed) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof ReportedRead o && caller == o.caller && allowed == o.allowed && path.equals(o.path);
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(caller) * 31 + path.hashCode();
        }
    }

    @SuppressWarnings("ReferenceEquality") // Every change creates a new tree.
    public void audit(DataTree now, String path, boolean allowed, Caller caller) {
        if (reads == null) {
            return;
        } else if (now != tree) {
            tree = now;
            Set<String> audited = reads.audited(now);
            if (!audited.equals(namespaces)) {
                reported.clear(); // The auditor has ignored the reads of other namespaces.
            }
            namespaces = audited;
        }
        if (!namespaces.isEmpty() && (path.startsWith("/config/") || path.startsWith("/latchkey/"))) {
            audit(reads, now, path, allowed, caller);
        }
    }

    public void releaseTree() {
        tree = null;
    }

    private void audit(ReadAuditor all, DataTree now, String path, boolean allowed, Caller caller) {
        if (hour != all.hour() || reported.size() >= REPORTED_MAX) {
            reported.clear();
            hour = all.hour();
        }
        if (reported.add(new ReportedRead(caller, path, allowed))) {
            all.recordRead(now, Resource.path(path), allowed, () -> RequestAttribution.of(caller));
        }
    }
}
