package io.latchkey.client.internal.lock;

import java.util.Arrays;
import java.util.List;

/**
 * Which thread has got something, and where. A thread that asks for a lock again before it has left the method where it
 * got it most probably waits for itself.
 *
 * @param place only for its stack
 */
record AcquisitionSite(Thread thread, Throwable place) {
    private static final String LIBRARY = AcquisitionSite.class.getPackageName().replace(".lock", ".");

    static AcquisitionSite here() {
        return new AcquisitionSite(Thread.currentThread(), new Throwable("the lease was acquired here"));
    }

    /** The method that has called the library comes first. */
    private List<StackTraceElement> callers() {
        return Arrays.stream(place.getStackTrace())
                .dropWhile(frame -> frame.getClassName().startsWith(LIBRARY))
                .toList();
    }

    /** Whether the method that took it goes on while its thread is there; another call of the same line is a loop. */
    boolean isWithin(AcquisitionSite now) {
        List<StackTraceElement> then = callers();
        List<StackTraceElement> present = now.callers();
        int deeper = present.size() - then.size();
        if (deeper < 0 || then.isEmpty() || then.equals(present)) {
            return false;
        }
        StackTraceElement taken = then.get(0);
        StackTraceElement same = present.get(deeper);
        return taken.getClassName().equals(same.getClassName())
                && taken.getMethodName().equals(same.getMethodName())
                && then.subList(1, then.size()).equals(present.subList(deeper + 1, present.size()));
    }

    /** The place in one line, as stacks have it. */
    String line() {
        return callers().stream()
                .findFirst()
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                        + frame.getLineNumber() + ")")
                .orElse("an unknown location");
    }
}
