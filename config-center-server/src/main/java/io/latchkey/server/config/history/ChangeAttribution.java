package io.latchkey.server.config.history;

import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.WriteRule.Context;
import org.jspecify.annotations.Nullable;

/** Determines the author and comment that the history records for a change. */
public final class ChangeAttribution {
    /** Longer names and comments are truncated to these lengths, in characters. */
    public static final int AUTHOR_MAX = 200;

    public static final int COMMENT_MAX = 2_000;

    private static final char REPLACEMENT = '\ufffd';

    private ChangeAttribution() {}

    /**
     * Returns the declared author and the authenticated identity, or the session if there is neither.
     *
     * @param endedOwner the session whose end causes the change, or 0
     */
    public static String author(Context context, long endedOwner) {
        Note note = context.note();
        String identity = authenticatedName(context.caller());
        if (note != null && identity != null && context.sessionId() != 0) {
            return signed(note.author(), identity); // The HTTP API has already added the identity to its notes.
        } else if (note != null
                && (context.sessionId() == 0
                        || !note.author().isEmpty()
                        || !note.comment().isEmpty())) {
            return note.author().isBlank() ? "anonymous" : truncate(note.author(), AUTHOR_MAX);
        }
        String proved = identity != null ? identity : digestName(context.caller());
        if (proved != null) {
            return truncate(proved, AUTHOR_MAX);
        }
        long session = context.sessionId() != 0 ? context.sessionId() : endedOwner;
        return session == 0 ? "server" : "session 0x" + Long.toHexString(session);
    }

    /** Appends the identity, so that a client cannot publish under another user's name. */
    private static String signed(String declared, String identity) {
        String suffix = " (" + identity + ")";
        return declared.isBlank() || declared.equals(identity) || suffix.length() >= AUTHOR_MAX
                ? truncate(identity, AUTHOR_MAX)
                : truncate(declared, AUTHOR_MAX - suffix.length()) + suffix;
    }

    private static @Nullable String authenticatedName(Caller caller) {
        for (Id id : caller.ids()) {
            if (id.scheme().equals(RequestAttribution.USER)) {
                return id.id();
            } else if (id.scheme().equals(RequestAttribution.TOKEN)) {
                return "token " + id.id();
            }
        }
        return null;
    }

    /** Returns the name that the client claims for ACLs. */
    private static @Nullable String digestName(Caller caller) {
        for (Id id : caller.ids()) {
            if (id.scheme().equals("digest")) {
                int colon = id.id().indexOf(':');
                return colon < 0 ? id.id() : id.id().substring(0, colon);
            }
        }
        return null;
    }

    /** Returns the comment, or an empty string. */
    public static String comment(Context context) {
        Note note = context.note();
        return note == null ? "" : truncate(note.comment(), COMMENT_MAX);
    }

    /** Truncates user input to {@code max} characters and replaces unpaired surrogates. */
    private static String truncate(String text, int max) {
        boolean cutsPair = text.length() > max && Character.isSurrogatePair(text.charAt(max - 1), text.charAt(max));
        return text.substring(0, cutsPair ? max - 1 : Math.min(max, text.length()))
                .codePoints()
                .map(c -> Character.getType(c) == Character.SURROGATE ? REPLACEMENT : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
