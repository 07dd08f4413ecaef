package io.latchkey.server.audit;

import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWrite;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.ReleaseMetadata;
import io.latchkey.server.config.WritePlan;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Request;
import java.util.List;
import java.util.Objects;

/**
 * A write that bypasses the namespace's review requirement. Both the release and the audit log record the bypass.
 *
 * @param by the caller, who must be allowed to administer the namespace
 */
public record ReviewBypassWrite(ConfigWrite write, String namespace, RequestAttribution by, String comment)
        implements ConfigWrite {
    @Override
    public boolean isExpensive() {
        return write.isExpensive();
    }

    @Override
    public WritePlan plan(ConfigTree center) {
        WritePlan plan = write.plan(center);
        if (plan.requests().isEmpty() || NamespaceSettings.reviewingNamespace(center.tree(), namespace) == null) {
            return plan;
        }
        Request record = AuditEventRecorder.request(
                center.tree(),
                by,
                "override review",
                Resource.namespace(namespace).toString(),
                "done: " + comment);
        ReleaseMetadata mark = Objects.requireNonNullElse(plan.mark(), ReleaseMetadata.NONE);
        ReleaseMetadata overrides =
                new ReleaseMetadata(Release.ReleaseType.OVERRIDE, mark.restores(), mark.latest(), true);
        return new WritePlan(plan.requests(), overrides, plan.indirectValues())
                .withRequests(record == null ? List.of() : List.of(record));
    }
}
