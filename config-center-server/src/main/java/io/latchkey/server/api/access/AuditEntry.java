package io.latchkey.server.api.access;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An audit record as the API shows it. The stored record has the same field names, so they cannot change. */
public record AuditEntry(
        long timeMs,
        String zxid,
        long number,
        String who,
        @Nullable String whoName,
        String from,
        String door,
        @Nullable String way,
        @Nullable String says,
        String action,
        String target,
        @Nullable String targetName,
        String result,
        String detail,
        @Nullable Integer count,
        @Nullable String kind,
        @Nullable String namespace,
        @Nullable List<String> keys,
        @Nullable String path,
        @Nullable Integer release,
        @Nullable String releaseKind,
        @Nullable String author,
        @Nullable List<String> draftedBy,
        @Nullable List<String> approvedBy,
        @Nullable String overriddenBy,
        @Nullable Boolean reviewBypassed) {}
