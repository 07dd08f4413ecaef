package io.latchkey.server.zk;

import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authn.SaslUsers;
import org.jspecify.annotations.Nullable;

/**
 * How clients of the client port sign in.
 *
 * @param passwords checks them; null if nobody can sign in
 * @param required whether requests are refused before the client has signed in
 * @param sasl who signs in by SASL beside users
 */
public record ClientAuthPolicy(@Nullable PasswordChecker passwords, boolean required, SaslUsers sasl) {
    /** Nobody has to sign in, and nobody can. */
    static final ClientAuthPolicy NONE = new ClientAuthPolicy(null, false);

    /** By SASL only users sign in. */
    public ClientAuthPolicy(@Nullable PasswordChecker passwords, boolean required) {
        this(passwords, required, SaslUsers.NONE);
    }
}
