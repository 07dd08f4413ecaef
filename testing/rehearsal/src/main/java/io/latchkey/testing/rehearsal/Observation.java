package io.latchkey.testing.rehearsal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One line of an application's output. Times are nanoseconds since the start of the run. */
record Observation(String application, Kind kind, long start, long end, String subject, String detail) {
    private static final Pattern LINE =
            Pattern.compile("@ (READ|WROTE|HELD|LOST|RAN|FAILED) (\\d+) (\\d+) (\\S+) (.*)");

    enum Kind {
        /** The subject is the values in use, and the detail is the state of the view. */
        READ,
        /** A publish succeeded. */
        WROTE,
        /** The subject, a lock or an election, was held from start to end. The detail is the fencing token. */
        HELD,
        /** As {@link #HELD}, but the lease was no longer valid at the end. */
        LOST,
        /** The scheduled job ran. The detail is the number of the tick. */
        RAN,
        /** A call on the subject threw the exception in the detail. */
        FAILED,
        /** The client library logged the detail. */
        LOGGED
    }

    /** @param origin the value of the monotonic clock at the start of the run */
    static Observation parse(String application, String line, long origin) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
            long now = System.nanoTime() - origin;
            return new Observation(application, Kind.LOGGED, now, now, "", line);
        }
        return new Observation(
                application,
                Kind.valueOf(fields.group(1)),
                Long.parseLong(fields.group(2)) - origin,
                Long.parseLong(fields.group(3)) - origin,
                fields.group(4),
                fields.group(5));
    }

    boolean isFailure() {
        return kind == Kind.LOST || kind == Kind.FAILED;
    }

    @Override
    public String toString() {
        return application + " " + kind + " " + subject + " " + detail;
    }
}
