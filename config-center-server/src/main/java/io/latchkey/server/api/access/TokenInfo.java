package io.latchkey.server.api.access;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * @param user the user of a personal token
 * @param usage only in lists
 * @param secret only after creation or rotation
 */
@Message(response = {"makeToken", "rotateToken"})
public record TokenInfo(
        String id,
        String name,
        @JsonField(writeNull = true) @Nullable String user,
        List<String> roles,
        String madeBy,
        @JsonField(writeNull = true) @Nullable String endsWith,
        long madeMs,
        @JsonField(writeNull = true) @Nullable Long expiresMs,
        @JsonField(writeNull = true) @Nullable Long rotatedMs,
        @JsonField(writeNull = true) @Nullable Overlap overlap,
        boolean expired,
        @JsonField(inline = true) @Nullable Usage usage,
        @JsonField(inline = true) @Nullable Secret secret) {
    /** The validity of the oldest and the newest previous secret. Only lists report their usage. */
    public record Overlap(
            long untilMs,
            long lastUntilMs,
            @JsonField(inline = true) @Nullable OverlapUsage usage) {}

    public record OverlapUsage(
            boolean inUse,
            long sessions,
            @JsonField(writeNull = true) @Nullable Long lastUsedMs) {}

    /** The token IDs are those that the user of a login has created or rotated during its lifetime. */
    public record Usage(
            @JsonField(writeNull = true) @Nullable Long lastUsedMs,
            long unusedDays,
            List<String> createdTokens,
            List<String> rotatedTokens,
            boolean makerGone) {}

    /** @param limited whether another token has shortened the lifetime */
    public record Secret(boolean limited, String token) {}
}
