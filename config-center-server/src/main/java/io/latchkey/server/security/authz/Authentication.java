package io.latchkey.server.security.authz;

import io.latchkey.zab.tree.DataTree;
import org.jspecify.annotations.Nullable;

/**
 * The credential with which an identity authenticated. When it becomes invalid, everything established with it ends.
 *
 * @param detail the ID of a token; the znode name of a browser session; the sign-out count and stored password hash of
 *     a user with a password or certificate; otherwise empty
 */
public record Authentication(Identity who, Means means, String detail) {
    /** The type of credential. */
    public enum Means {
        PASSWORD,
        TOKEN,
        /** A browser cookie. */
        SESSION,
        /** A certificate, the admin key, or no credential. */
        OTHER
    }

    public static Authentication of(Identity who) {
        return new Authentication(who, Means.OTHER, "");
    }

    /** Returns the authentication of a user who supplied the current password. */
    public static Authentication password(User user) {
        return new Authentication(Identity.user(user.name()), Means.PASSWORD, mark(user) + user.password());
    }

    /** Returns the authentication of a user named by a certificate. */
    public static Authentication certificate(User user) {
        return new Authentication(Identity.user(user.name()), Means.OTHER, mark(user));
    }

    /** Returns a value that changes when an administrator signs the user out. */
    private static String mark(User user) {
        return user.signedOut() + " ";
    }

    /** Returns why the credential is no longer valid and what to do, or null if it is still valid. */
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

    /** Omits the detail, which may contain a password hash. */
    @Override
    public String toString() {
        return who + " by " + means;
    }
}
