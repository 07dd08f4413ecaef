package io.latchkey.server.security.oidc;

import io.latchkey.certificates.KeyStoreSource;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which provider to use, and how.
 *
 * @param issuer its address, below which its description is found
 * @param clientId how the provider calls these servers
 * @param people who is let in
 * @param callback where the provider sends people back to, as it is registered there
 * @param scopes what to ask for; null for what name and groups usually take
 * @param authority who signs the provider's certificate; null for those whom Java trusts
 */
public record OidcConfig(
        String issuer,
        String clientId,
        String clientSecret,
        People people,
        String callback,
        @Nullable String scopes,
        @Nullable KeyStoreSource authority) {
    /** Below the address of the servers. */
    public static final String CALLBACK = "/api/v1/access/callback";

    /**
     * What the provider says of people, and what they may be here.
     *
     * @param nameClaim the claim that has the user's name
     * @param groupsClaim the claim that has the user's groups
     * @param roles of the groups; somebody who is in none of these groups is not let in
     * @param tenants ids of the companies whose people are let in, where the provider serves several; else empty
     */
    public record People(String nameClaim, String groupsClaim, GroupRoleMapping roles, Set<String> tenants) {}

    /** Without the secret. */
    @Override
    public String toString() {
        return "provider " + issuer + " for " + clientId;
    }
}
