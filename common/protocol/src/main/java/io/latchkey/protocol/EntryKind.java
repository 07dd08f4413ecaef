package io.latchkey.protocol;

import org.jspecify.annotations.Nullable;

/** The kind of a lock queue entry, given by the text before its sequence number, as in Curator. */
public enum EntryKind {
    LOCK("lock-"),
    WRITER("__WRIT__"),
    READER("__READ__"),
    /** The kinds of kazoo: exclusive (mutexes and writers) and shared. */
    KAZOOS("__lock__"),
    KAZOOS_READER("__rlock__");

    private static final EntryKind[] ALL = values();

    private final String mark;

    EntryKind(String mark) {
        this.mark = mark;
    }

    /** Returns the text that precedes the sequence number. */
    public String mark() {
        return mark;
    }

    /** Returns whether several entries of this kind can hold the lock together. */
    public boolean shared() {
        return this == READER || this == KAZOOS_READER;
    }

    /** Returns the exclusive kind of the same recipe. Curator's and kazoo's recipes recognize only their own kinds. */
    public EntryKind exclusive() {
        return switch (this) {
            case LOCK -> LOCK;
            case WRITER, READER -> WRITER;
            case KAZOOS, KAZOOS_READER -> KAZOOS;
        };
    }

    /** Returns the kind whose marker ends at this index, or null. */
    static @Nullable EntryKind endingAt(String name, int end) {
        for (EntryKind kind : ALL) { // Runs for every created node.
            if (name.startsWith(kind.mark, end - kind.mark.length())) {
                return kind;
            }
        }
        return null;
    }
}
