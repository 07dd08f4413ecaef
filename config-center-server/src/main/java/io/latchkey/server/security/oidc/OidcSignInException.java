package io.latchkey.server.security.oidc;

import org.jspecify.annotations.Nullable;

/** Thrown when a sign-in is rejected. The message gives the reason. */
public final class OidcSignInException extends Exception {
    private static final long serialVersionUID = 1;

    private final FailureType kind;
    private final transient OidcProvider.@Nullable AuthenticatedUser person;

    /** Classifies a failure by who can resolve it. */
    public enum FailureType {
        /** The user must restart the sign-in. */
        BEGIN_AGAIN,
        /** The user must resolve it at the provider. */
        DECLINED,
        /** An administrator of the provider must add the user to a group. */
        NO_ROLE,
        /** The provider does not respond. */
        UNREACHABLE,
        /** An administrator must fix a configuration mismatch between the provider and the servers. */
        SET_UP_WRONGLY
    }

    OidcSignInException(FailureType kind, String message, @Nullable Throwable cause) {
        this(kind, message, cause, null);
    }

    private OidcSignInException(
            FailureType kind,
            String message,
            @Nullable Throwable cause,
            OidcProvider.@Nullable AuthenticatedUser person) {
        super(message, cause);
        this.kind = kind;
        this.person = person;
    }

    static OidcSignInException beginAgain(String message) {
        return new OidcSignInException(FailureType.BEGIN_AGAIN, message + "; sign in again", null);
    }

    /** @param person the user who no longer has a role, or null if the provider's response is inconclusive */
    static OidcSignInException noRole(String message, OidcProvider.@Nullable AuthenticatedUser person) {
        return new OidcSignInException(FailureType.NO_ROLE, message, null, person);
    }

    static OidcSignInException misconfigured(String message) {
        return new OidcSignInException(FailureType.SET_UP_WRONGLY, message, null);
    }

    static OidcSignInException unreachable(String message, @Nullable Throwable cause) {
        String others = "; passwords and access tokens still work";
        return new OidcSignInException(
                FailureType.UNREACHABLE, "cannot reach the identity provider: " + message + others, cause);
    }

    public FailureType kind() {
        return kind;
    }

    /** Returns the user who has lost all roles, or null if that is not the reason. */
    public OidcProvider.@Nullable AuthenticatedUser person() {
        return person;
    }
}
