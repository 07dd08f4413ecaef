package io.latchkey.server.zk.authn;

import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authn.SaslUsers;
import io.latchkey.server.security.authz.AccessPolicy;
import org.jspecify.annotations.Nullable;

/**
 * The authentication policy of the client port.
 *
 * @param passwords checks passwords; null disables authentication
 * @param required whether requests are rejected until the client has authenticated
 * @param needsUser whether the port must not serve a cluster without users, because other hosts can reach it
 * @param sasl the SASL accounts, in addition to regular users
 */
public record ClientAuthPolicy(
        @Nullable PasswordChecker passwords, boolean required, boolean needsUser, SaslUsers sasl) {
    /** Authentication is neither required nor possible. */
    public static final ClientAuthPolicy NONE = new ClientAuthPolicy(null, false);

    /** Allows SASL only for regular users. */
    public ClientAuthPolicy(@Nullable PasswordChecker passwords, boolean required) {
        this(passwords, required, false, SaslUsers.NONE);
    }

    /**
     * Returns whether the port must serve no client. It opens before the server can know that no user exists, and the
     * server stops once it does.
     */
    public boolean lacksUser(AccessPolicy policy) {
        return needsUser && policy.isOpen();
    }
}
