package io.latchkey.server.common;

import org.jspecify.annotations.Nullable;

/**
 * Bounds the heap that one task builds from its input: parsed documents, flattened properties, and responses. Code that
 * builds more than it was given charges an estimate here, and the charge throws when a limit is reached.
 *
 * <p>The budget belongs to the thread while the task runs, so that shared code such as a JSON encoder charges it without
 * the help of each route. Outside a task, a charge has no effect. {@link ExpansionQueue} bounds the sum of all tasks.
 */
public final class ExpansionBudget {
    /** The limit for one document or conversion on any heap, so that the error comes quickly. */
    static final long DOCUMENT_BYTES_MAX = 128_000_000;

    /** An entry of a collection with two strings, without their characters. */
    public static final int ENTRY_BYTES = 128;

    private static final long MB = 1_000_000;
    private static final ThreadLocal<@Nullable ExpansionBudget> CURRENT = new ThreadLocal<>();

    private final long limit;
    private final long granted;
    private long documentLimit = Long.MAX_VALUE;
    private long used;
    private long copied;

    /** Work that may charge the budget. */
    public interface Work<T extends @Nullable Object, E extends Exception> {
        T run() throws E;
    }

    /** Thrown when a task needs more memory than it may have. The message names the limit. */
    public static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final boolean permanent;

        ExceededException(String message, boolean permanent) {
            super(message, null, false, false);
            this.permanent = permanent;
        }

        /** Returns whether the input exceeds the limit of every server, whatever its heap and load. */
        public boolean isPermanent() {
            return permanent;
        }
    }

    /** Unwinds an attempt. Only {@link ExpansionQueue} may catch it. */
    static final class AbandonedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        final long neededBytes;

        AbandonedException(long neededBytes) {
            super(null, null, false, false);
            this.neededBytes = neededBytes;
        }
    }

    private ExpansionBudget(long limit, long granted) {
        this.limit = limit;
        this.granted = granted;
    }

    /** Runs a task with its own limit, without waiting for other tasks. */
    public static <T extends @Nullable Object, E extends Exception> T within(long limit, Work<T, E> work) throws E {
        return within(limit, Long.MAX_VALUE, work);
    }

    /** @param granted the bytes above which the task is abandoned, so that it can wait for more */
    static <T extends @Nullable Object, E extends Exception> T within(long limit, long granted, Work<T, E> work)
            throws E {
        ExpansionBudget outer = CURRENT.get();
        CURRENT.set(new ExpansionBudget(limit, granted));
        try {
            return work.run();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Runs work on one document, under {@link #DOCUMENT_BYTES_MAX} even outside a task. A failure releases its charges. */
    public static <T extends @Nullable Object, E extends Exception> T document(Work<T, E> work) throws E {
        ExpansionBudget budget = CURRENT.get();
        if (budget == null) {
            return within(Long.MAX_VALUE, () -> document(work));
        }
        long outerLimit = budget.documentLimit;
        long remaining = budget.used;
        budget.documentLimit = Math.min(outerLimit, budget.used + DOCUMENT_BYTES_MAX);
        try {
            T result = work.run();
            remaining = budget.used;
            return result;
        } finally {
            budget.documentLimit = outerLimit;
            budget.used = remaining;
        }
    }

    /** Runs work and then releases its charges. The caller charges the result if it is large. */
    public static <T extends @Nullable Object, E extends Exception> T temporary(Work<T, E> work) throws E {
        ExpansionBudget budget = CURRENT.get();
        long before = budget == null ? 0 : budget.used;
        try {
            return work.run();
        } finally {
            if (budget != null) {
                budget.used = before;
            }
        }
    }

    /** Returns whether charges have an effect on this thread, for callers whose estimate takes time. */
    public static boolean isActive() {
        return CURRENT.get() != null;
    }

    /** Returns whether a charge would stay within the limit of the task. */
    public static boolean fits(long bytes) {
        ExpansionBudget budget = CURRENT.get();
        return budget == null || bytes <= budget.limit - budget.used;
    }

    /** @throws ExceededException if the bytes exceed a limit */
    public static void charge(long bytes) {
        ExpansionBudget budget = CURRENT.get();
        if (budget != null) {
            budget.add(bytes);
        }
    }

    /** Charges an entry of a collection. */
    public static void chargeEntry(String name, String value) {
        charge(ENTRY_BYTES + bytes(name) + bytes(value));
    }

    /** Charges memory that is garbage before the next charge. */
    public static void chargeBriefly(long bytes) {
        charge(bytes);
        release(bytes);
    }

    /**
     * Charges a copy of stored data. The task may have to wait for the memory, but never fails for it: the data limit
     * bounds the copy, and stored data must stay readable and restorable.
     */
    public static void chargeCopy(long bytes) {
        ExpansionBudget budget = CURRENT.get();
        if (budget != null) {
            budget.copied += bytes;
            budget.requestMemory();
        }
    }

    public static void release(long bytes) {
        ExpansionBudget budget = CURRENT.get();
        if (budget != null) {
            budget.used -= bytes;
        }
    }

    /** Returns the size of a string's characters on the heap. */
    public static long bytes(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xff) {
                return 2L * text.length();
            }
        }
        return text.length();
    }

    private void add(long bytes) {
        used += bytes;
        if (used > documentLimit) {
            throw new ExceededException(
                    "the input expands beyond the limit of " + DOCUMENT_BYTES_MAX / MB
                            + " MB of memory; split it, or use fewer aliases and shorter names",
                    true);
        } else if (used > limit) {
            throw new ExceededException(
                    "the request expands beyond this server's limit of " + limit / MB
                            + " MB of memory; send or request less at once, free memory, or increase the heap",
                    false);
        }
        requestMemory();
    }

    private void requestMemory() {
        if (used + copied > granted) {
            throw new AbandonedException(used + copied);
        }
    }
}
