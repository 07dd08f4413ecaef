package io.latchkey.server.security.authz;

import io.latchkey.zab.tree.DataTree;
import org.jspecify.annotations.Nullable;

/**
 * Shows who somebody is. When the proof no longer counts, everything ends that was begun with it.
 *
 * @param detail for a token its id, for a browser's sign-in its name in the tree; of a user who shows a password or a
 *     certificate, how often he was signed out, and the password as it is stored; otherwise empty
 */
public record Authentication(Identity who, Means means, String detail) {
    /** The kind of proof. */
    public enum Means {
        PASSWORD,
        TOKEN,
        /** The cookie of a browser. */
        SESSION,
        /** A certificate, the admin key, or nothing. */
        OTHER
    }

    public static Authentication of(Identity who) {
        return new Authentication(who, Means.OTHER, "");
    }

    /** The user has proved to know the present password. */
    public static Authentication password(User user) {
        return new Authentication(Identity.user(user.name()), Means.PASSWORD, mark(user) + user.password());
    }

    /** A certificate names the user. */
    public static Authentication certificate(User user) {
        return new Authentication(Identity.user(user.name()), Means.OTHER, mark(user));
    }

    /** Changes when an administrator signs the user out. */
    private static String mark(User user) {
        return user.signedOut() + " ";
    }

    /** Why the proof no longer counts, and what to do; null if it still counts. */
    public @Nullable String whyInvalid(DataTree tree, AccessPolicy rights) {
        Token token = means == Means.TOKEN ? rights.token(detail) : null;
        User user = who.kind() == Identity.Kind.USER ? rights.user(who.name()) : null;
        if (means == Means.TOKEN && token == null) {
            return "the access token was revoked; request a new one";
        } else if (token != null && token.ended()) {
            return "the access token has expired; request a new one";
        } else if (who.kind() == Identity.Kind.USER && (user == null || user.disabled())) {
            return "your user was deleted or disabled; contact an administrator";
        } else if (user != null && detail.indexOf(' ') >= 0 && !detail.startsWith(mark(user))) {
            return "an administrator signed you out; sign in again";
        } else if (means == Means.PASSWORD && user != null && !detail.equals(mark(user) + user.password())) {
            return "your password has changed; sign in again";
        } else if (means == Means.SESSION && !AccessStore.hasSession(tree, detail, rights)) {
            return "your login has expired; sign in again";
        }
        return rights.isKnown(who) ? null : "authentication is now required; sign in";
    }

    /** Leaves out the detail, which may be a stored password. */
    @Override
    public String toString() {
        return who + " by " + means;
    }
}
