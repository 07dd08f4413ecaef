package io.latchkey.spring.internal.status;

import io.latchkey.client.ConfigView;
import io.latchkey.client.UnusedReason;
import io.latchkey.client.WhyUnused;
import org.jspecify.annotations.Nullable;

/**
 * The delivery status of a key that is not plainly applied. The reason never contains a value.
 *
 * @param unconfirmed why a property of the key is unconfirmed, even if another has a more severe status, or null
 */
public record KeyStatus(Kind kind, String reason, @Nullable String unconfirmed) {
    KeyStatus(Kind kind, String reason) {
        this(kind, reason, kind == Kind.UNCONFIRMED ? reason : null);
    }

    /** Most severe first. */
    public enum Kind {
        REFUSED,
        RESTART,
        OVERRIDDEN,
        /** A file of the application takes precedence, which is usually left over from a migration. */
        OVERRIDDEN_BY_LOCAL_FILE,
        UNCONFIRMED,
        /** Applied, with a warning. */
        UNREAD
    }

    public static KeyStatus notInUse(UnusedReason reason) {
        return new KeyStatus(Kind.valueOf(reason.kind().name()), reason.text());
    }

    /** Returns the more severe status, or this one if both are equally severe. */
    KeyStatus worse(KeyStatus other) {
        KeyStatus worse = other.kind.compareTo(kind) < 0 ? other : this;
        return new KeyStatus(worse.kind, worse.reason, unconfirmed == null ? other.unconfirmed : unconfirmed);
    }

    public void reportTo(ConfigView view, String key) {
        // A rollout can accept an override, which therefore must not hide a value that may not be in use.
        if ((kind == Kind.OVERRIDDEN || kind == Kind.OVERRIDDEN_BY_LOCAL_FILE)
                && unconfirmed != null
                && view.grayKeys().contains(key)) {
            view.markUnconfirmed(key, unconfirmed);
            return;
        }
        switch (kind) {
            case UNCONFIRMED -> view.markUnconfirmed(key, reason);
            case UNREAD -> view.markUnread(key, reason);
            case REFUSED -> view.refuse(key, reason);
            case RESTART -> view.refuse(key, new UnusedReason(WhyUnused.RESTART, reason));
            case OVERRIDDEN, OVERRIDDEN_BY_LOCAL_FILE ->
                view.refuse(key, new UnusedReason(WhyUnused.OVERRIDDEN, reason));
        }
    }
}
