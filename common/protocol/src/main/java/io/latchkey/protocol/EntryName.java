package io.latchkey.protocol;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a lock queue entry, in the format of Curator and kazoo: any prefix, the kind, and the server-assigned
 * sequence number. The number has 10 digits, or after 2147483647 a minus sign and 9 or 10 digits. Latchkey's names
 * start with a UUID and the hold's attributes, as in {@code _c_UUID-delay15000-victim-lock-0000000042}.
 */
public record EntryName(String name, EntryKind kind, int sequence) {
    /** Marks an entry whose wait the servers may abort to break a deadlock. */
    public static final String VICTIM = "victim-";
    /** Marks an entry whose owner watches for release requests. */
    public static final String REVOCABLE = "revocable-";
    /** Marks an entry whose owner is not blocked on it, so that deadlock detection ignores it. */
    public static final String CANDIDATE = "candidate-";

    /** Why the servers reject an entry with {@link ErrorCode#NODE_EXISTS}. */
    public static final String MIXED_RECIPES = "it is in use by another library or recipe, such as kazoo, and the two"
            + " would not exclude each other; use one kind of client for it, or see client.mixedLockPaths";

    private static final String PROTECTED = "_c_";
    private static final String PERMIT = "lease-";
    private static final int DIGITS = 10;
    /** The directories of the recipes that have no queue, and whose znodes are named by applications. */
    private static final Pattern OTHER_RECIPES =
            Pattern.compile("/locks(/[^/]+)?/_(counters|latches|barriers|double_barriers|groups)(/|$)");

    private static final Pattern KAZOO_ENTRY = Pattern.compile("[0-9a-f]{32}__r?lock__");

    /** Latchkey's entries use UUID version 8, and Curator's use version 4. */
    private static final Pattern LATCHKEY_ENTRY = Pattern.compile(
            "_[cd]_[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}-(delay\\d+-)?(victim-)?");

    /** Returns null if the name is not an entry name. The suffix alone decides this for almost all names. */
    public static @Nullable EntryName parse(String name) {
        int digits = name.length() - DIGITS;
        if (digits < EntryKind.LOCK.mark().length()) {
            return null;
        }
        boolean signed = name.charAt(digits) == '-'; // The sign counts toward the ten padded characters.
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

    /** Returns whether the name starts like the entries that Latchkey, Curator and kazoo generate. */
    public boolean isGenerated() {
        return name.startsWith(PROTECTED)
                || name.startsWith("_d_")
                || KAZOO_ENTRY.matcher(name).lookingAt();
    }

    /** Returns whether Latchkey created the entry or permit with this name. */
    public static boolean isLatchkeys(String name) {
        return LATCHKEY_ENTRY.matcher(name).lookingAt();
    }

    /**
     * Returns whether a segment must not be part of a lock name. A segment that merely ends like an entry, such as
     * {@code user-lock-1234567890}, is allowed, because its znode shows that it is none. Curator does not examine the
     * znode, and a negative number could reorder the parent's queue for it.
     */
    public static boolean isReserved(String segment) {
        EntryName entry = parse(segment);
        return entry != null && (entry.isGenerated() || entry.sequence() < 0);
    }

    /** Returns whether the children of this znode are counters, latches, barriers or groups, whatever their names. */
    public static boolean isOfOtherRecipe(String parent) {
        return OTHER_RECIPES.matcher(parent).find();
    }

    private static @Nullable EntryName named(String name, int end, long number) {
        EntryKind kind = number == (int) number ? EntryKind.endingAt(name, end) : null;
        return kind == null ? null : new EntryName(name, kind, (int) number);
    }

    /** Returns whether the entry can hold the lock together with others of its kind. */
    public boolean shared() {
        return kind.shared();
    }

    /**
     * Returns whether the owner may be watching for release requests. Only Latchkey's entries declare this, so it is
     * true for all others.
     */
    public boolean mayBeRevocable() {
        Matcher ours = LATCHKEY_ENTRY.matcher(name);
        return !ours.lookingAt() || (name.startsWith(PROTECTED) && name.startsWith(REVOCABLE, ours.end()));
    }

    /**
     * Returns the entry's attempt id, which is its name without the sequence number.
     *
     * @param name a name that {@link #parse} accepts
     * @return null if the name does not identify an attempt
     */
    public static @Nullable String attempt(String name) {
        if (!name.startsWith(PROTECTED)) {
            return null;
        }
        int end = name.length() - DIGITS;
        String mutex = EntryKind.LOCK.mark();
        // Kinds that end in - keep it. There is a second one only after 2147483647.
        boolean longer = name.charAt(end - 1) == '-' && !name.startsWith(mutex, end - mutex.length());
        return name.substring(0, longer ? end - 1 : end);
    }

    public static boolean isSharedPrefix(String prefix) {
        return prefix.endsWith(EntryKind.READER.mark());
    }

    /** Returns whether this prefix and a sequence number form an entry name that identifies its attempt. */
    public static boolean isPrefix(String prefix) {
        return prefix.startsWith(PROTECTED)
                && prefix.indexOf('/') < 0
                && LockDelay.isValidPrefix(prefix)
                && parse(prefix + "0".repeat(DIGITS)) != null;
    }

    /** Returns the name prefix of the permits that belong to the same attempt as a semaphore queue entry. */
    public static String permitPrefix(String entryPrefix) {
        return entryPrefix.substring(
                        0, entryPrefix.length() - EntryKind.LOCK.mark().length())
                + PERMIT;
    }

    /** Returns whether the name is that of a held permit: {@code lease-} and a sequence number. */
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

    /** Detects the form after 2147483647: a minus sign and ten digits. */
    private static boolean isOverflowed(String name, int digits) {
        return name.startsWith(PERMIT, digits - 1 - PERMIT.length())
                && name.chars().skip(digits).allMatch(c -> c >= '0' && c <= '9');
    }
}
