package io.latchkey.server.config;

import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.WriteRule.Context;
import org.jspecify.annotations.Nullable;

/** Who makes a change and why, as its history tells it. */
public final class ChangeAttribution {
    /** Longer names and comments are cut to these numbers of characters. */
    public static final int AUTHOR_MAX = 200;

    public static final int COMMENT_MAX = 2_000;

    private static final char REPLACEMENT = '\ufffd';

    private ChangeAttribution() {}

    /**
     * The name that the author gave; otherwise who has signed in; otherwise the session.
     *
     * @param endedOwner the session whose end makes the change, 0 if it is no such change
     */
    public static String author(Context context, long endedOwner) {
        Note note = context.note();
        if (note != null) {
            return note.author().isBlank() ? "anonymous" : fit(note.author(), AUTHOR_MAX);
        }
        String proved = provedName(context.caller());
        if (proved != null) {
            return fit(proved, AUTHOR_MAX);
        }
        long session = context.sessionId() != 0 ? context.sessionId() : endedOwner;
        return session == 0 ? "server" : "session 0x" + Long.toHexString(session);
    }

    /** Who has signed in. If nobody has, the name by which the client wants to be known to ACLs. */
    private static @Nullable String provedName(Caller caller) {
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

    /** Empty if the author gave none. */
    public static String comment(Context context) {
        Note note = context.note();
        return note == null ? "" : fit(note.comment(), COMMENT_MAX);
    }

    /** At most {@code max} characters of what people wrote. Surrogates without their other half are replaced. */
    private static String fit(String text, int max) {
        boolean cutsPair = text.length() > max && Character.isSurrogatePair(text.charAt(max - 1), text.charAt(max));
        return text.substring(0, cutsPair ? max - 1 : Math.min(max, text.length()))
                .codePoints()
                .map(c -> Character.getType(c) == Character.SURROGATE ? REPLACEMENT : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
