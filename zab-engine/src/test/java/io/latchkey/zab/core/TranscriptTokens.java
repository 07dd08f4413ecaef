package io.latchkey.zab.core;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/** The tokens of one transcript line, consumed from left to right. */
final class TranscriptTokens {
    private final String line;
    private final Deque<String> words;

    TranscriptTokens(String line) {
        this.line = line;
        words = new ArrayDeque<>(Arrays.asList(line.trim().split("\\s+")));
    }

    boolean isEmpty() {
        return words.isEmpty();
    }

    boolean nextIs(String word) {
        return word.equals(words.peek());
    }

    String next() {
        String word = words.poll();
        if (word == null) {
            throw new IllegalArgumentException("missing token at the end of: " + line);
        }
        return word;
    }

    /** Reads the keyword and the number that follows it. */
    long number(String name) {
        return Long.parseLong(after(name));
    }

    /** Like {@link #number}, but returns {@code fallback} if the keyword is absent. */
    long optionalNumber(String name, long fallback) {
        return nextIs(name) ? number(name) : fallback;
    }

    /** Reads the keyword and the zxid ({@code epoch:counter}) that follows it. */
    long zxid(String name) {
        return zxidOf(after(name));
    }

    String after(String name) {
        String word = next();
        if (!word.equals(name)) {
            throw new IllegalArgumentException("expected " + name + ", not " + word + ", in: " + line);
        }
        return next();
    }

    static long zxidOf(String text) {
        int colon = text.indexOf(':');
        String counter = text.substring(colon + 1);
        return Zxid.of(
                Long.parseLong(text.substring(0, colon)),
                counter.equals("max") ? Zxid.COUNTER_MAX : Long.parseLong(counter));
    }
}
