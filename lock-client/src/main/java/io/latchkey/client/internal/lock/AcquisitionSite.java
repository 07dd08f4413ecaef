package io.latchkey.client.internal.lock;

import java.util.Arrays;
import java.util.List;

/**
 * The thread and call site of an acquisition. A thread that requests a lock again before leaving the acquiring method
 * is most likely waiting for itself.
 *
 * @param stackTrace used only for its stack trace
 */
record AcquisitionSite(Thread thread, Throwable stackTrace) {
    private static final String LIBRARY = AcquisitionSite.class.getPackageName().replace(".lock", ".");

    static AcquisitionSite capture() {
        return new AcquisitionSite(Thread.currentThread(), new Throwable("the lease was acquired here"));
    }

    /** Returns the stack, starting with the method that called the library. */
    private List<StackTraceElement> callers() {
        return Arrays.stream(stackTrace.getStackTrace())
                .dropWhile(frame -> frame.getClassName().startsWith(LIBRARY))
                .toList();
    }

    /**
     * Returns whether the acquiring method is still on the given stack. Another call from the same line is treated as a
     * loop.
     */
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

    /** Formats the call site as a stack trace line. */
    String line() {
        return callers().stream()
                .findFirst()
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                        + frame.getLineNumber() + ")")
                .orElse("an unknown location");
    }
}
