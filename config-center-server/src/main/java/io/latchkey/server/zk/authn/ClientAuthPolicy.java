package io.latchkey.server.zk.authn;

import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authn.SaslUsers;
import org.jspecify.annotations.Nullable;

/**
 * The authentication policy of the client port.
 *
 * @param passwords checks passwords; null disables authentication
 * @param required whether requests are rejected until the client has authenticated
 * @param sasl the SASL accounts, in addition to regular users
 */
public record ClientAuthPolicy(@Nullable PasswordChecker passwords, boolean required, SaslUsers sasl) {
    /** Authentication is neither required nor possible. */
    public static final ClientAuthPolicy NONE = new ClientAuthPolicy(null, false);

    /** Allows SASL only for regular users. */
    public ClientAuthPolicy(@Nullable PasswordChecker passwords, boolean required) {
        this(passwords, required, SaslUsers.NONE);
    }
}
