package io.latchkey.test;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * The former name of {@link NetworkLink}, to which every method delegates.
 *
 * @deprecated use {@link NetworkLink}
 */
@Deprecated
public final class Line {
    private final NetworkLink link;

    Line(NetworkLink link) {
        this.link = link;
    }

    public String name() {
        return link.name();
    }

    public String connectString() {
        return link.connectString();
    }

    public OptionalLong sessionId() {
        return link.sessionId();
    }

    public void partition() {
        link.partition();
    }

    public void freeze() {
        link.freeze();
    }

    public void freeze(Duration time) {
        link.freeze(time);
    }

    public void heal() {
        link.heal();
    }
}
