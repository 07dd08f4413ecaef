package io.latchkey.testing.faults.history;

import java.util.Locale;
import java.util.stream.Stream;

/** How the holders of a lock renew their leases. Each lock has one kind of holder, which its name identifies. */
public enum HolderKind {
    /** A Java client whose requests for other locks also renew the session. */
    BUSY("busy"),
    /** A Java client that sends only pings during the hold. */
    IDLE("idle"),
    /** A Java client that stops sending right after an acknowledged renewal. */
    SILENT("silent"),
    /** An HTTP client that sends a keep-alive every third of the TTL. */
    HTTP("HTTP"),
    /** An HTTP client that stops sending right after an acknowledged keep-alive, which may have been late. */
    SILENT_HTTP("silent HTTP");

    private final String label;

    HolderKind(String label) {
        this.label = label;
    }

    /** Returns the name of one of the locks that have this kind of holder. */
    public String lock(int number) {
        return prefix() + number;
    }

    public static HolderKind of(String lock) {
        return Stream.of(values())
                .filter(kind -> lock.startsWith(kind.prefix()))
                .findFirst()
                .orElse(BUSY);
    }

    private String prefix() {
        return name().toLowerCase(Locale.ROOT) + "-";
    }

    @Override
    public String toString() {
        return label;
    }
}
