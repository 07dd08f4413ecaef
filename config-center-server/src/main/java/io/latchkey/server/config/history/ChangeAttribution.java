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
     * Returns the declared author, or else the authenticated identity, or else the session.
     *
     * @param endedOwner the session whose end causes the change, or 0
     */
    public static String author(Context context, long endedOwner) {
        Note note = context.note();
        if (note != null) {
            return note.author().isBlank() ? "anonymous" : truncate(note.author(), AUTHOR_MAX);
        }
        String proved = authenticatedName(context.caller());
        if (proved != null) {
            return truncate(proved, AUTHOR_MAX);
        }
        long session = context.sessionId() != 0 ? context.sessionId() : endedOwner;
        return session == 0 ? "server" : "session 0x" + Long.toHexString(session);
    }

    /** Returns the authenticated identity or, if there is none, the name that the client claims for ACLs. */
    private static @Nullable String authenticatedName(Caller caller) {
        String claimed = null;
        for (Id id : caller.ids()) {
            if (id.scheme().equals(RequestAttribution.USER)) {
                return id.id();
            } else if (id.scheme().equals(RequestAttribution.TOKEN)) {
                return "token " + id.id();
            } else if (claimed == null && id.scheme().equals("digest")) {
                int colon = id.id().indexOf(':');
                claimed = colon < 0 ? id.id() : id.id().substring(0, colon);
            }
        }
        return claimed;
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
