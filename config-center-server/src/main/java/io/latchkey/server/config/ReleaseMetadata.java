package io.latchkey.server.config;

import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.zab.tree.Caller;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The options of a release, which the HTTP API passes to the leader as {@link RequestMetadata}.
 *
 * @param restores see {@link Release#restores}
 * @param latest the release that must still be the newest of the namespace; {@link #ANY} if it doesn't matter
 * @param reviewed whether this may be published although the namespace asks for reviews
 */
public record ReleaseMetadata(Release.ReleaseType kind, int restores, int latest, boolean reviewed) {
    public static final int ANY = -1;

    /** Marks a change that has the required approval. */
    public static final ReleaseMetadata APPROVED = new ReleaseMetadata(Release.ReleaseType.CHANGE, 0, ANY, true);

    public static final ReleaseMetadata NONE = new ReleaseMetadata(Release.ReleaseType.CHANGE, 0, ANY, false);

    private static final int PARTS = 4;

    /** Returns the caller with this metadata attached. */
    public Caller attachTo(Caller caller) {
        return RequestMetadata.ofRelease(kind + " " + restores + " " + latest + " " + reviewed)
                .addTo(caller);
    }

    static ReleaseMetadata of(Caller caller) {
        String encoded = caller.trusted() ? RequestMetadata.of(caller).release() : null;
        return encoded == null ? NONE : Objects.requireNonNullElse(parse(encoded), NONE);
    }

    /** Returns null for an unrecognized format from a later server version. */
    private static @Nullable ReleaseMetadata parse(String text) {
        String[] parts = text.split(" ", -1);
        try {
            return parts.length < PARTS
                    ? null
                    : new ReleaseMetadata(
                            Release.ReleaseType.valueOf(parts[0]),
                            Integer.parseInt(parts[1]),
                            Integer.parseInt(parts[2]),
                            Boolean.parseBoolean(parts[3]));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
