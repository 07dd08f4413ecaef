package io.latchkey.server.api.problem;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.Finding;
import io.latchkey.server.api.locks.LockPlace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An RFC 9457 problem. Programs decide by its type and reason; the title and the detail are for people.
 *
 * @param reason distinguishes the causes of one type
 */
@Message(schema = "Problem")
public record Problem(
        String type,
        String title,
        int status,
        String detail,
        @Nullable String reason,
        @JsonField(inline = true) @Nullable Extension extension) {
    public static final String TYPE_PREFIX = "urn:latchkey:problem:";

    /** The reason of a 401 for a request without usable credentials. */
    public static final String NO_CREDENTIALS = "no-credentials";

    /** The further fields of some types. */
    public sealed interface Extension {}

    public record CurrentVersion(int version) implements Extension {}

    public record MissingPermission(String permission) implements Extension {}

    /** @param keyFile the path on the server's host */
    public record AdminKeyFile(String keyFile) implements Extension {}

    /** @param holder null if the lock was just released */
    public record Held(@Nullable LockPlace holder, int waiting) implements Extension {}

    public record ChangedKeys(List<ChangedKey> keys) implements Extension {}

    /** @param version 0 if the key was deleted */
    public record ChangedKey(String key, int version) {}

    public record InvalidValues(List<Finding> findings) implements Extension {}

    public record RemoteCluster(String cluster) implements Extension {}

    /** The maximum lifetime of a token that the caller creates. */
    public record LongestLifetime(long longestMs) implements Extension {}

    /** @param name a type without its prefix, such as {@code not-serving} */
    public boolean is(String name) {
        return type.equals(TYPE_PREFIX + name);
    }
}
