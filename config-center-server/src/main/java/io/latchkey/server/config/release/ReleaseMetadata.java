package io.latchkey.server.config.release;

import io.latchkey.server.config.Release;
import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.zab.tree.Caller;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The options of a release, which the receiving server passes to the leader as {@link RequestMetadata}.
 *
 * @param restores see {@link Release#restores}
 * @param latest the release that must still be the newest of the namespace, or {@link #ANY}
 * @param reviewed whether the change has passed or bypassed the namespace's review and rollout requirement
 * @param overridden whether it has bypassed either
 */
public record ReleaseMetadata(boolean isRollback, int restores, int latest, boolean reviewed, boolean overridden) {
    public static final int ANY = -1;

    public static final ReleaseMetadata NONE = after(ANY);

    /** The number of required parts. */
    private static final int PARTS = 4;

    private static final String OVERRIDE = "override";

    /** Returns the options of an ordinary release that must directly follow another. */
    public static ReleaseMetadata after(int latest) {
        return new ReleaseMetadata(false, 0, latest, false, false);
    }

    public static ReleaseMetadata rollback(int restores, int latest) {
        return new ReleaseMetadata(true, restores, latest, false, false);
    }

    /** Returns a copy with the outcome of the review. */
    public ReleaseMetadata withReview(boolean passed, boolean bypassed) {
        return new ReleaseMetadata(isRollback, restores, latest, passed, bypassed);
    }

    /** Returns the caller with this metadata attached. */
    public Caller attachTo(Caller caller) {
        if (equals(NONE)) {
            return caller;
        }
        return RequestMetadata.ofRelease(Release.ReleaseType.of(isRollback, overridden) + " " + restores + " " + latest
                        + " " + reviewed + (overridden ? " " + OVERRIDE : ""))
                .addTo(caller);
    }

    /** Returns the metadata that is attached to a caller. */
    public static ReleaseMetadata of(Caller caller) {
        String encoded = caller.trusted() ? RequestMetadata.of(caller).release() : null;
        return encoded == null ? NONE : Objects.requireNonNullElse(parse(encoded), NONE);
    }

    /** Returns null for an unrecognized format from a later server version. */
    private static @Nullable ReleaseMetadata parse(String text) {
        String[] parts = text.split(" ", -1);
        if (parts.length < PARTS) {
            return null;
        }
        try {
            Release.ReleaseType kind = Release.ReleaseType.valueOf(parts[0]);
            return new ReleaseMetadata(
                    kind == Release.ReleaseType.ROLLBACK,
                    Integer.parseInt(parts[1]),
                    Integer.parseInt(parts[2]),
                    Boolean.parseBoolean(parts[3]),
                    kind == Release.ReleaseType.OVERRIDE || (parts.length > PARTS && parts[PARTS].equals(OVERRIDE)));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
