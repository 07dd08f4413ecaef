package io.latchkey.protocol;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of an entry in a lock's queue, as Curator and kazoo make it: any text, the kind, and the number that the
 * server has given it. The number has 10 digits; after 2147483647 it has a minus sign and 9 or 10 digits. Our own names
 * begin with a UUID and what others must know of the hold, as in {@code _c_UUID-delay15000-victim-lock-0000000042}.
 */
public record EntryName(String name, EntryKind kind, int sequence) {
    /** Stands in the name of an entry whose wait the servers may end, to end a deadlock. */
    public static final String VICTIM = "victim-";
    /** Of an entry whose owner notices that somebody asks for the lock back. */
    public static final String REVOCABLE = "revocable-";
    /** Of an entry whose owner does not need it to go on, so that the servers take it for no part of a deadlock. */
    public static final String CANDIDATE = "candidate-";

    private static final String PROTECTED = "_c_";
    private static final String PERMIT = "lease-";
    private static final int DIGITS = 10;
    /** The UUIDs of our entries have version 8; those of Curator have version 4. */
    private static final Pattern OURS = Pattern.compile(
            "_[cd]_[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}-(delay\\d+-)?(victim-)?");

    /** Null if this is not the name of an entry. For nearly all names, a look at their end shows that. */
    public static @Nullable EntryName parse(String name) {
        int digits = name.length() - DIGITS;
        if (digits < EntryKind.LOCK.mark().length()) {
            return null;
        }
        boolean signed =
                name.charAt(digits) == '-'; // the sign is one of the ten characters that numbers are filled up to
        long number = 0;
        for (int i = signed ? digits + 1 : digits; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c < '0' || c > '9') {
                return null;
            }
            number = 10 * number + (c - '0');
        }
        if (signed) {
            return named(name, digits, -number);
        }
        EntryName positive = named(name, digits, number);
        boolean negative = positive == null && name.charAt(digits - 1) == '-';
        return negative ? named(name, digits - 1, -number) : positive;
    }

    private static @Nullable EntryName named(String name, int end, long number) {
        EntryKind kind = number == (int) number ? EntryKind.endingAt(name, end) : null;
        return kind == null ? null : new EntryName(name, kind, (int) number);
    }

    /** Whether it can hold the lock together with others of its kind. */
    public boolean shared() {
        return kind.shared();
    }

    /**
     * Whether the owner of the entry may notice that somebody asks for the lock back. This is only known of our own
     * entries, so it is true for all others.
     */
    public boolean mayBeAskedBack() {
        Matcher ours = OURS.matcher(name);
        return !ours.lookingAt() || (name.startsWith(PROTECTED) && name.startsWith(REVOCABLE, ours.end()));
    }

    /**
     * The attempt that an entry belongs to: its name without the number.
     *
     * @param name one that {@link #parse} knows
     * @return null if nobody can tell whose it is
     */
    public static @Nullable String attempt(String name) {
        if (!name.startsWith(PROTECTED)) {
            return null;
        }
        int end = name.length() - DIGITS;
        String mutex = EntryKind.LOCK.mark();
        // the kinds that end with - keep it: only after 2147483647 there is one more
        boolean longer = name.charAt(end - 1) == '-' && !name.startsWith(mutex, end - mutex.length());
        return name.substring(0, longer ? end - 1 : end);
    }

    public static boolean isSharedPrefix(String prefix) {
        return prefix.endsWith(EntryKind.READER.mark());
    }

    /** Whether this prefix and a number make the name of an entry, and the name tells its attempt. */
    public static boolean isPrefix(String prefix) {
        return prefix.startsWith(PROTECTED)
                && prefix.indexOf('/') < 0
                && LockDelay.isSound(prefix)
                && parse(prefix + "0".repeat(DIGITS)) != null;
    }

    /** The beginning of the names of permits that belong to the same attempt as an entry in a semaphore's queue. */
    public static String permitPrefix(String entryPrefix) {
        return entryPrefix.substring(
                        0, entryPrefix.length() - EntryKind.LOCK.mark().length())
                + PERMIT;
    }

    /** Whether a node of that name is a permit that is held: {@code lease-} and the number that the server gave it. */
    public static boolean isPermit(String name) {
        int digits = name.length() - DIGITS;
        if (digits < PERMIT.length() || !name.startsWith(PERMIT, digits - PERMIT.length())) {
            return digits > PERMIT.length() && name.charAt(digits - 1) == '-' && isOverflowed(name, digits);
        }
        for (int i = name.charAt(digits) == '-' ? digits + 1 : digits; i < name.length(); i++) {
            if (name.charAt(i) < '0' || name.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    /** After 2147483647, - and ten digits. */
    private static boolean isOverflowed(String name, int digits) {
        return name.startsWith(PERMIT, digits - 1 - PERMIT.length())
                && name.chars().skip(digits).allMatch(c -> c >= '0' && c <= '9');
    }

    /** What an entry in a lock's queue asks for. Its name tells by what stands before the number, as with Curator. */
    public enum EntryKind {
        LOCK("lock-"),
        WRITER("__WRIT__"),
        READER("__READ__"),
        /** Of kazoo, for mutexes and writers. */
        KAZOOS("__lock__"),
        KAZOOS_READER("__rlock__");

        private static final EntryKind[] ALL = values();

        private final String mark;

        EntryKind(String mark) {
            this.mark = mark;
        }

        /** What stands before the number. */
        public String mark() {
            return mark;
        }

        /** Whether several entries of this kind can hold the lock together. */
        public boolean shared() {
            return this == READER || this == KAZOOS_READER;
        }

        /** The kind whose mark ends there; null if there is none. */
        static @Nullable EntryKind endingAt(String name, int end) {
            for (EntryKind kind : ALL) { // for each child that is made, anywhere
                if (name.startsWith(kind.mark, end - kind.mark.length())) {
                    return kind;
                }
            }
            return null;
        }
    }
}
