package io.latchkey.server.security.oidc;

import io.latchkey.certificates.KeyStoreSource;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The OpenID Connect provider and its client settings.
 *
 * @param issuer the base URL of the discovery metadata
 * @param clientId the client ID registered for these servers
 * @param userMapping the rules for accepting users
 * @param callback the redirect URI registered with the provider
 * @param scopes the scopes to request, or null for those usually needed for name and groups
 * @param authority the CA of the provider's certificate, or null for the JVM truststore
 */
public record OidcConfig(
        String issuer,
        String clientId,
        String clientSecret,
        UserMapping userMapping,
        String callback,
        @Nullable String scopes,
        @Nullable KeyStoreSource authority) {
    /** The callback path, relative to the servers' URL. */
    public static final String CALLBACK = "/api/v1/access/callback";

    /**
     * Maps the provider's claims to users and roles.
     *
     * @param nameClaim the claim that holds the user name
     * @param groupsClaim the claim that holds the groups
     * @param roles the roles of each group; a user in none of these groups is rejected
     * @param tenants the accepted tenant IDs of a multi-tenant provider, otherwise empty
     */
    public record UserMapping(String nameClaim, String groupsClaim, GroupRoleMapping roles, Set<String> tenants) {}

    /** Omits the secret. */
    @Override
    public String toString() {
        return "provider " + issuer + " for " + clientId;
    }
}
