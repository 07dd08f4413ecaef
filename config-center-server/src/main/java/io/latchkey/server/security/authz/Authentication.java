package io.latchkey.server.security.authz;

import io.latchkey.zab.tree.DataTree;
import org.jspecify.annotations.Nullable;

/**
 * The credential with which an identity authenticated. When it becomes invalid, everything established with it ends.
 *
 * @param detail the ID of a token; the znode name of a browser session; the sign-out count of a user with a
 *     password or certificate, followed by a fingerprint of the password; otherwise empty. Session bindings store it,
 *     with the names of both enums
 * @param secretVersion which secret of a token was presented: the {@link Token#rotatedMs} of the rotation that issued
 *     it. 0 for a token's first secret and for other credentials
 */
public record Authentication(Identity identity, CredentialType credentialType, String detail, long secretVersion) {
    /** The type of credential. */
    public enum CredentialType {
        PASSWORD,
        TOKEN,
        /** A browser cookie. */
        SESSION,
        /** A certificate, the admin key, or no credential. */
        OTHER
    }

    public Authentication(Identity identity, CredentialType credentialType, String detail) {
        this(identity, credentialType, detail, 0);
    }

    public static Authentication of(Identity identity) {
        return new Authentication(identity, CredentialType.OTHER, "");
    }

    /** Returns the authentication of a user who supplied the current password. */
    public static Authentication password(User user) {
        return new Authentication(Identity.user(user.name()), CredentialType.PASSWORD, passwordFingerprint(user));
    }

    /** Returns the authentication of a user named by a certificate. */
    public static Authentication certificate(User user) {
        return new Authentication(Identity.user(user.name()), CredentialType.OTHER, fingerprint(user));
    }

    /** Returns a value that changes when an administrator signs the user out. */
    private static String fingerprint(User user) {
        return user.signedOut() + " ";
    }

    private static String passwordFingerprint(User user) {
        return fingerprint(user) + TokenFormat.hash(String.valueOf(user.password()));
    }

    /** Returns whether a certificate named the user. */
    public boolean isCertificate() {
        return credentialType == CredentialType.OTHER && identity.kind() == Identity.IdentityType.USER;
    }

    /** Returns whether this is a newer secret of the same token. */
    public boolean supersedes(Authentication other) {
        return credentialType == other.credentialType
                && detail.equals(other.detail)
                && secretVersion > other.secretVersion;
    }

    /** Returns the presented token, or null if it no longer exists or this is another type of credential. */
    public @Nullable Token token(AccessPolicy policy) {
        return credentialType == CredentialType.TOKEN ? policy.token(detail) : null;
    }

    /** Returns whether this is a token's previous secret, during its overlap. */
    public boolean isPreviousSecret(AccessPolicy policy) {
        Token token = token(policy);
        return token != null && token.previousSecret(secretVersion) != null;
    }

    /** Returns why the credential is no longer valid, or null if it is still valid. */
    public @Nullable Invalidation invalidReason(DataTree tree, AccessPolicy policy) {
        Token token = token(policy);
        User user = identity.kind() == Identity.IdentityType.USER ? policy.user(identity.name()) : null;
        if (credentialType == CredentialType.TOKEN && token == null) {
            return Invalidation.TOKEN_REVOKED;
        } else if (token != null && token.ended()) {
            return Invalidation.TOKEN_EXPIRED;
        } else if (token != null && secretVersion != token.rotatedMs() && !isPreviousSecret(policy)) {
            return Invalidation.SECRET_EXPIRED;
        } else if (identity.kind() == Identity.IdentityType.USER && (user == null || user.disabled())) {
            return Invalidation.USER_REMOVED;
        } else if (user != null && detail.indexOf(' ') >= 0 && !detail.startsWith(fingerprint(user))) {
            return Invalidation.SIGNED_OUT;
        } else if (credentialType == CredentialType.PASSWORD
                && user != null
                && !detail.equals(passwordFingerprint(user))) {
            return Invalidation.PASSWORD_CHANGED;
        } else if (credentialType == CredentialType.SESSION && !AccessStore.hasSession(tree, detail, policy)) {
            return Invalidation.LOGIN_EXPIRED;
        }
        return policy.isKnown(identity) ? null : Invalidation.AUTHENTICATION_ENABLED;
    }

    /** Omits the detail, which may be derived from a secret. */
    @Override
    public String toString() {
        return identity + " by " + credentialType;
    }
}
