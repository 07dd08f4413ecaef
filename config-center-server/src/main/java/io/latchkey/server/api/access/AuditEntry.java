package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An audit record as the API shows it. The stored record has the same field names, so they cannot change. */
public record AuditEntry(
        long timeMs,
        String zxid,
        long number,
        String who,
        @JsonField(omitEmpty = true) String whoName,
        String from,
        String door,
        @JsonField(omitEmpty = true) String way,
        @JsonField(omitEmpty = true) String says,
        String action,
        String target,
        @JsonField(omitEmpty = true) String targetName,
        String result,
        String detail,
        @JsonField(omitEmpty = true) int count,
        @JsonField(omitEmpty = true) String kind,
        @JsonField(omitEmpty = true) String namespace,
        @JsonField(omitEmpty = true) List<String> keys,
        @JsonField(omitEmpty = true) String path,
        @JsonField(omitEmpty = true) int release,
        @JsonField(omitEmpty = true) String releaseKind,
        @JsonField(omitEmpty = true) String author,
        @JsonField(omitEmpty = true) List<String> draftedBy,
        @JsonField(omitEmpty = true) List<String> approvedBy,
        @JsonField(omitEmpty = true) String overriddenBy,
        @Nullable Boolean reviewBypassed) {}
