package io.latchkey.server.security.authz;

import io.latchkey.server.security.authn.SaslDigest;
import io.latchkey.server.security.authz.OidcUser.ProviderAccount;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Somebody who signs in by name.
 *
 * @param password as {@link PasswordHash} writes it; null for a user who signs in only by other means
 * @param saslSecret as {@link SaslDigest#secret} makes it; null for a user who does not sign in by SASL
 * @param signedOut how often an administrator has ended all by which the user had signed in
 * @param person as the company's provider knows him or her; null for a user who was made here
 */
public record User(
        String name,
        @Nullable String password,
        @Nullable String saslSecret,
        List<String> roles,
        boolean disabled,
        int signedOut,
        @Nullable OidcUser person) {
    /** Tells what is right when {@link #isName} says no. */
    public static final String NAME =
            "a name must have 1 to 100 letters, digits or . _ @ + -, and start with a letter or digit";

    private static final Pattern NAMES = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._@+-]*");

    public User {
        roles = List.copyOf(roles);
    }

    /** A user who was made here. */
    public User(
            String name, @Nullable String password, @Nullable String saslSecret, List<String> roles, boolean disabled) {
        this(name, password, saslSecret, roles, disabled, 0, null);
    }

    /** Whether this can be the name of a user, a role or a token. */
    public static boolean isName(String text) {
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

    User withPerson(OidcUser who) {
        return new User(name, password, saslSecret, roles, disabled, signedOut, who);
    }

    /** By which the company's provider knows this person; null for a user who was made here. */
    public @Nullable ProviderAccount account() {
        return person == null ? null : person.account();
    }

    /** Whether who has signed in as this user has to do it again when the user becomes as the other. */
    public boolean hasToSignInAgain(User then) {
        return then.disabled() || signedOut != then.signedOut() || !Objects.equals(password, then.password());
    }
}
