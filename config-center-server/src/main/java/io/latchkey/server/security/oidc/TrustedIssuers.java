package io.latchkey.server.security.oidc;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The issuers whose tokens are accepted. A provider's issuer should equal its configured URL (OpenID Connect Discovery
 * 1.0, section 4.3). If it differs, the configured URL still establishes trust, so sign-in succeeds and the log
 * explains what to correct.
 *
 * <p>Microsoft has several URLs per tenant and one for all tenants, and none of them need match the issuer in its
 * tokens. Its metadata is trusted at any of these URLs, except that users of unlisted tenants are rejected.
 *
 * @param names the accepted issuer names
 * @param multiTenant whether each name is a separate tenant with its own users
 */
record TrustedIssuers(Set<String> names, boolean multiTenant) {
    private static final Logger log = LoggerFactory.getLogger(TrustedIssuers.class);
    private static final String TENANT = "{tenantid}";
    private static final List<String> ALL_TENANTS = List.of("common", "organizations", "consumers");

    /** The hosts of all Microsoft clouds. A leading dot matches any subdomain. */
    private static final List<String> MICROSOFT_HOSTS = List.of(
            "login.microsoftonline.com",
            "login.microsoft.com",
            "login.windows.net",
            "sts.windows.net",
            "login.microsoftonline.us",
            "login.partner.microsoftonline.cn",
            "login.chinacloudapi.cn",
            "sts.chinacloudapi.cn",
            ".b2clogin.com",
            ".ciamlogin.com");

    /**
     * Derives the accepted issuers from the discovery metadata.
     *
     * @param advertised the issuer in the metadata, or null if absent
     * @param address the URL of the metadata
     * @param tenants the tenants to accept from a multi-tenant provider
     * @throws OidcSignInException if any tenant would be accepted; the message names the setting to change
     */
    static TrustedIssuers of(@Nullable String advertised, String address, Set<String> tenants)
            throws OidcSignInException {
        if (advertised == null) {
            return new TrustedIssuers(Set.of(address), false);
        }
        boolean multiTenant = advertised.contains(TENANT);
        boolean itself = multiTenant
                ? ALL_TENANTS.stream().anyMatch(all -> same(advertised.replace(TENANT, all), address))
                : same(advertised, address);
        boolean mismatched = !itself && !(isMicrosoft(advertised) && isMicrosoft(address));
        if (mismatched && multiTenant) {
            throw OidcSignInException.misconfigured("the identity provider at " + address + " reports the issuer "
                    + advertised + "; set http.oidcIssuer to " + advertised);
        } else if (mismatched) {
            log.warn(
                    "the identity provider at {} (http.oidcIssuer) reports the issuer {}, which is used to validate its"
                            + " tokens; set http.oidcIssuer to that value if possible",
                    address,
                    advertised);
        }
        if (multiTenant && tenants.isEmpty()) {
            throw OidcSignInException.misconfigured(address
                    + " is a multi-tenant issuer that accepts users of any organization; set http.oidcIssuer to your"
                    + " tenant, such as https://login.microsoftonline.com/TENANT-ID/v2.0, or list the allowed tenant IDs"
                    + " in http.oidcTenants");
        }
        return multiTenant
                ? new TrustedIssuers(
                        tenants.stream()
                                .map(id -> advertised.replace(TENANT, id))
                                .collect(Collectors.toSet()),
                        true)
                : new TrustedIssuers(Set.of(advertised), false);
    }

    /** Compares issuers, ignoring a trailing slash, which some providers use and operators often omit. */
    private static boolean same(String one, String other) {
        return one.replaceAll("/$", "").equals(other.replaceAll("/$", ""));
    }

    private static boolean isMicrosoft(String address) {
        try {
            URI uri = URI.create(address.replace(TENANT, "all"));
            String host = uri.getHost() == null ? "" : uri.getHost().toLowerCase(Locale.ROOT);
            return "https".equalsIgnoreCase(uri.getScheme())
                    && MICROSOFT_HOSTS.stream()
                            .anyMatch(known -> known.startsWith(".") ? host.endsWith(known) : host.equals(known));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
