package io.latchkey.client.internal.config;

import java.util.Comparator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that the application has marked as unread. They are kept in order, because every key of a large namespace
 * may be one, and a report has only the newest. Thread-safe.
 */
final class UnreadNotes {
    /** @param value the value that the note applies to, or null for the key's absence */
    record Note(String key, @Nullable StoredValue value, String text) {
        long zxid() {
            return value == null ? Long.MAX_VALUE : value.zxid;
        }
    }

    private final Map<String, Note> byKey = new ConcurrentHashMap<>();
    private final NavigableSet<Note> newestFirst = new ConcurrentSkipListSet<>(
            Comparator.comparingLong(Note::zxid).reversed().thenComparing(Note::key));

    /** Returns whether the note is new. */
    boolean add(Note note) {
        boolean isNew = !note.equals(byKey.get(note.key()));
        byKey.compute(note.key(), (_, before) -> {
            if (before != null) {
                newestFirst.remove(before);
            }
            newestFirst.add(note);
            return note;
        });
        return isNew;
    }

    /** Returns whether the key had a note. */
    boolean remove(String key) {
        boolean known = byKey.containsKey(key);
        byKey.computeIfPresent(key, (_, note) -> discard(note));
        return known;
    }

    /** Removes the note of a key that has changed, unless it already refers to the new value. */
    void forgetReplaced(String key, @Nullable StoredValue now) {
        byKey.computeIfPresent(key, (_, note) -> note.value() == now ? note : discard(note));
    }

    private @Nullable Note discard(Note note) {
        newestFirst.remove(note);
        return null;
    }

    Stream<Note> newestFirst() {
        return newestFirst.stream();
    }
}
