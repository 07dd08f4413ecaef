package io.latchkey.server.security.authz;

import io.latchkey.server.security.authn.SaslDigest;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A user account.
 *
 * @param password the hash in the format of {@link PasswordHash}, or null if the user has no password
 * @param saslSecret the result of {@link SaslDigest#secret}, or null if the user does not use SASL
 * @param signedOut how many times an administrator has ended all of the user's sign-ins
 * @param person the user's SSO identity, or null for a local user
 */
public record User(
        String name,
        @Nullable String password,
        @Nullable String saslSecret,
        List<String> roles,
        boolean disabled,
        int signedOut,
        @Nullable OidcUser person) {
    /** Describes the rule that {@link #isValidName} enforces. */
    public static final String NAME_RULE =
            "a name must have 1 to 100 letters, digits or . _ @ + -, and start with a letter or digit";

    private static final Pattern NAMES = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._@+-]*");

    public User {
        roles = List.copyOf(roles);
    }

    /** Creates a local user. */
    public User(
            String name, @Nullable String password, @Nullable String saslSecret, List<String> roles, boolean disabled) {
        this(name, password, saslSecret, roles, disabled, 0, null);
    }

    /** Returns whether the text is a valid user, role or token name. */
    public static boolean isValidName(String text) {
        return text.length() <= 100 && NAMES.matcher(text).matches();
    }

    boolean isAdministrator() {
        return !disabled && roles.contains(Role.ADMIN);
    }

    public User withPassword(String hash, @Nullable String secret) {
        return new User(name, hash, secret, roles, disabled, signedOut, person);
    }

    public User with(List<String> others, boolean off) {
        return new User(name, password, saslSecret, others, off, signedOut, person);
    }

    public User signOut(boolean off) {
        return new User(name, password, saslSecret, roles, disabled || off, signedOut + 1, person);
    }

    User withPerson(OidcUser oidcUser) {
        return new User(name, password, saslSecret, roles, disabled, signedOut, oidcUser);
    }

    /** Returns the identity provider account, or null for a local user. */
    public @Nullable ProviderAccount account() {
        return person == null ? null : person.account();
    }

    /** Returns whether changing this user to {@code then} invalidates its existing sign-ins. */
    public boolean requiresReauthentication(User then) {
        return then.disabled() || signedOut != then.signedOut() || !Objects.equals(password, then.password());
    }
}
